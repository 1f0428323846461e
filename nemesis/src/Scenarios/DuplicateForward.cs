using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Resets connections while writes are forwarded to the leader, to catch retries that apply a write twice and resurrect
/// an old value.
/// </summary>
internal sealed class DuplicateForward : Scenario
{
    public override string Name => "duplicate-forward";

    public override string Summary =>
        "Resets connections between nodes while every write is forwarded to the leader. No write may be applied twice.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["H-10", "D-180", "D-181", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A forwarded write takes effect at most once, so an overwritten value never reappears.",
            ["linearizable", "durable"]),
        new(
            "A failure between nodes reaches the client with an error code.",
            [ErrorCodeChecker.Title]),
    ];

    public override void Write(Script script)
    {
        script.RollOut();
        var idle = script.Begin(new Idle(), FaultTarget.Leader);
        for (var round = 0; round < 6; round++)
        {
            script.Pause(0.1).Do(new Reset(), 0, FaultTarget.SameAs(idle));

            // On an idle machine a reset hardly ever meets a write on its way, unless the answers are held back.
            var mute = script.Pause(0.2).Begin(new PartitionOneWay { Direction = LinkDirection.Outbound }, FaultTarget.SameAs(idle));
            script.Pause(0.1).Do(new Reset(), 0, FaultTarget.SameAs(idle)).End(mute);
        }

        script.End(idle, 0.3);
    }
}
