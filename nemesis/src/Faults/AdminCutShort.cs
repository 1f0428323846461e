using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Admin;
using Elastickv.Jepsen.Nemesis.Witnesses;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Calls a rollout step with a deadline that may expire before, during or after its proposal. Either way, no cleartext
/// entry may follow a cutover and writes must resume (D-52, D-53, H-11).
/// </summary>
internal sealed record AdminCutShort : AdminFault
{
    internal override FaultDescription Description => new()
    {
        Name = "admin-cut-short",
        Group = FaultGroup.Admin,
        Summary = "Calls a rollout step with a deadline of a few milliseconds. Writes must continue whether or not "
            + "the step took effect.",
        Traits = FaultTraits.Sporadic | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
        Proof = new("barrier-left-shut"),
    };

    /// <summary>The call's deadline, serialized in seconds.</summary>
    [JsonRequired]
    public TimeSpan Patience { get; init; }

    public override ImmutableArray<Witness> Witnesses() =>
        [EffectWitness.Of(Effect.CallCutShort, "the call finished before its deadline")];

    /// <summary>Plans a call to the leader with a log-uniform deadline between 1 and 200 ms.</summary>
    public override Episode PlanEpisode(Chance chance) =>
        Episode.Of(this with { Targets = [FaultTarget.Leader], Patience = TimeSpan.FromMilliseconds(Math.Round(Math.Pow(200, chance.Random.NextDouble()))) }, TimeSpan.Zero);

    protected override async Task<string> MisuseAsync(FaultScene scene, INode leader, PreparedCall call, CancellationToken cancellationToken)
    {
        var refusal = await Refusal.OfAsync(stop => call.Send(leader, Patience, stop), cancellationToken);
        if (refusal?.Status == GrpcStatus.DeadlineExceeded)
            EffectWitness.Record(scene, this, leader.Id, Effect.CallCutShort);
        var answer = refusal is null ? "ok" : $"{refusal.Status}: {refusal.Message}";
        return string.Create(
            CultureInfo.InvariantCulture, $"with a deadline of {Patience.TotalMilliseconds:0} ms: {answer}");
    }
}
