using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The rest of the plan was abandoned because the Raft log stopped advancing (<see cref="PlanBegan.Kind"/>).
/// </summary>
/// <param name="Seconds">For how long the cluster made no progress.</param>
/// <param name="Awaited">What the plan was waiting for, for a person.</param>
[EventType("plan-stuck")]
internal sealed record PlanStuck(double Seconds, ImmutableArray<string> Awaited) : EventData
{
    public const string Name = "plan-stuck";

    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"the cluster made no progress for {Seconds:0} s")
        + (Awaited.IsEmpty ? "" : $" while the plan waited for {string.Join(" and ", Awaited)}");
}
