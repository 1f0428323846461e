using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class LearnersForgotten() : Defect("learners-forgotten", "D-127")
{
    public override string Summary => "A start takes only the voters from its snapshot, and forgets the learners.";

    public override Detector FoundBy => new("promotion-missed", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Core = (config, initial, random) => seams.Core(config, DropLearners(initial), random) };

    private static InitialState DropLearners(InitialState initial) => initial with
    {
        Snapshot = initial.Snapshot with { ConfState = new ConfState(initial.Snapshot.ConfState.Voters, []) },
    };
}
