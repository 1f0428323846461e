using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Tampers with a sidecar's cutovers and with encrypted rows, while no snapshot exists that could reveal or repair the
/// edits.
/// </summary>
internal sealed class EditedFiles : ProbeScenario
{
    public override string Name => "edited-files";

    public override string Summary =>
        "Starts a node with wrong cutovers in its sidecar. Then moves, swaps and relabels rows in another's store, "
        + "reads them, and fetches its metrics.";

    public override ImmutableArray<string> Ids => ["D-11", "D-12", "D-13", "D-15", "D-16", "D-17", "D-18", "D-19"];

    protected override string Expected => "A node refuses wrong cutovers, and serves no row that was edited.";

    public override void Write(Script script)
    {
        script.RollOut().Grow(20).Do(new TrialStarts(), 0, FaultTarget.Follower(1));
        script.Grow(20).Do(new AdminQueries(), 0, FaultTarget.Follower(1));
        script.Do(new EditRows(), 0, FaultTarget.Follower(2)).Grow(20);
    }
}
