namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <param name="Size">In bytes; null for a folder.</param>
internal sealed record FileEntry(string Name, long? Size);
