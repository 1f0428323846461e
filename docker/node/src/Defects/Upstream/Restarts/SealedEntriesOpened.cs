using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Decrypts all applied entries after the snapshot at startup, as upstream does, which rejects some bad sidecars that
/// its startup checks miss. It is not in the catalogue, but is included by defects that remove those checks.
/// </summary>
internal sealed class SealedEntriesOpened() : Defect("sealed-entries-opened", "H-02")
{
    public override string Summary => "A start with a wrong raft key fails only when the log is decrypted.";

    public override Detector FoundBy => new("older-sidecar", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Start = seams.Start with { CheckReplay = Open } };

    private static void Open(StartState start)
    {
        if (start.Sidecar.RaftEnvelopeCutoverIndex == 0)
            return;
        var after = Math.Max(start.SnapshotIndex, start.Sidecar.RaftEnvelopeCutoverIndex);
        var last = start.Rows.AppliedIndex;
        foreach (var entry in start.Log.Entries.Where(entry => entry.Index > after && entry.Index <= last))
        {
            if (entry is { Type: EntryType.Normal, Data.IsEmpty: false })
                _ = RaftEnvelope.Open(start.Keys, ProposalFraming.Decode(entry.Data).Payload.Span);
        }
    }
}
