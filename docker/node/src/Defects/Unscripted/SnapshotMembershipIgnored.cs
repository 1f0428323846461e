using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A member that installs a snapshot keeps its own configuration. It never learns of the membership changes that the
/// snapshot covers.
/// Modelled on https://github.com/apache/ratis/pull/253.
/// </summary>
internal sealed class SnapshotMembershipIgnored(NodeLog log) : UnscriptedDefect("snapshot-membership-ignored", log)
{
    private SnapshotMetadata? _outdated;

    public override NodeSeams Plant(NodeSeams seams) => AddFilters(seams, context => new LoopFilters
    {
        Input = input => KeepMembership(context.Core.ConfState, input),
        Batch = ready =>
        {
            if (ready.SnapshotToInstall is { } snapshot && ReferenceEquals(snapshot, _outdated))
                ReportTriggered();
            return ready;
        },
    });

    private LoopInput KeepMembership(ConfState own, LoopInput input)
    {
        if (input is not LoopInput.SnapshotArrived { Message.Snapshot: { } snapshot } arrived)
            return input;

        // A newcomer has no configuration to keep.
        if (own.Voters.IsEmpty || own.Equals(snapshot.ConfState))
            return input;
        _outdated = snapshot with { ConfState = own };
        return arrived with { Message = arrived.Message with { Snapshot = _outdated } };
    }
}
