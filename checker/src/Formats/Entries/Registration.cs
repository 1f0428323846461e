using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>A writer that an entry of the log registers (spec §6).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Registration(uint KeyId, ulong FullNode, ushort Epoch);
