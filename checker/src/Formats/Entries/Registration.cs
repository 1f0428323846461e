namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>A Raft log record that registers a node's nonce epoch under a data key (spec §6).</summary>
internal sealed record Registration(uint KeyId, ulong FullNode, ushort Epoch);
