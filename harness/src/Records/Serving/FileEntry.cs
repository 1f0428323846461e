using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <param name="Size">In bytes; null for a folder.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FileEntry(string Name, long? Size);
