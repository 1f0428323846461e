using System.Text;

namespace Elastickv.Jepsen.Checker.Formats.Envelopes;

/// <summary>
/// Derives a node's 64-bit id (spec §5.2) as FNV-1a of its raft id. Nonces and registry keys use the low 16 bits.
/// </summary>
internal static class FullNodeId
{
    private const ulong OffsetBasis = 0xCBF29CE484222325;
    private const ulong Prime = 0x100000001B3;

    /// <summary>
    /// Hashes a <c>--raftId</c>. An empty id gives 0, meaning not encryption-capable, and a hash of 0 becomes 1.
    /// </summary>
    public static ulong Of(string raftId)
    {
        if (raftId.Length == 0)
            return 0;
        var hash = OffsetBasis;
        foreach (var value in Encoding.UTF8.GetBytes(raftId))
            hash = (hash ^ value) * Prime;
        return hash == 0 ? 1 : hash;
    }

    /// <summary>Returns the low 16 bits of a node id, as used in nonces.</summary>
    public static ushort Short(ulong full) => (ushort)full;
}
