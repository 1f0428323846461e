using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Sends one admin call that would halt every replica. Each seed uses a different call, so that one halt cannot hide
/// another.
/// </summary>
internal sealed class HaltingCalls : ProbeScenario
{
    public override string Name => "halting-call";

    public override string Summary =>
        "Sends one call that would halt every replica. Seeds 1 to 5 choose a stale or colliding registration, a key "
        + "that does not unwrap, the first bootstrap again, and one with other keys under the same ids.";

    public override ImmutableArray<string> Ids => ["H-04", "H-05", "D-124", "D-144", "D-145", "D-146"];

    public override int Variants => HaltingCall.Ways.Length;

    protected override string Expected => "A call that replicas could not apply never reaches the log.";

    public override void Write(Script script)
    {
        var call = new HaltingCall { Way = HaltingCall.Ways[(int)(script.Seed % (ulong)Variants)] };
        script.RollOut().Grow(20).Do(call, 0, FaultTarget.Follower(1));
    }
}
