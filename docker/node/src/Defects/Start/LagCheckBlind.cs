using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Guards;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Start;

internal sealed class LagCheckBlind() : Defect("lag-check-blind", "H-02")
{
    public override string Summary =>
        "The startup check for a stale sidecar reads only cleartext entries, so it misses everything after the Raft "
        + "cutover.";

    public override Detector FoundBy => new("older-sidecar", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { RequireNoLag = RequireNoClearEntry };

    private static void RequireNoClearEntry(Sidecar? sidecar, Keystore keys, IRowReader rows, IEnumerable<Entry> entries)
    {
        var known = sidecar?.RaftAppliedIndex ?? 0;
        var applied = MetaRows.Read(rows, MetaRows.AppliedIndex);
        if (entries.Any(entry => entry.Index > known && entry.Index <= applied && SidecarLag.IsRelevant(entry, cutover: 0, keys)))
            throw new EncryptionException(EncryptionError.SidecarBehindRaftLog, $"sidecar has {known}");
    }
}
