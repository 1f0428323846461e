using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// At startup, decrypts the applied entries after the snapshot, as elastickv does. This rejects some bad sidecars that
/// startup checks miss. Not catalogued: defects that remove those checks include it.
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
