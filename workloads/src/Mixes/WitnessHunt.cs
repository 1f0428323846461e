using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Generates operations for a run's unmet coverage requirements, with exponential backoff and more often during the
/// cool-down. Only <see cref="Missing"/> is thread-safe.
/// </summary>
internal sealed class WitnessHunt
{
    /// <summary>The intervals between attempts to meet one coverage requirement, in history events.</summary>
    private const int FirstInterval = 60, MaxInterval = 2_000, CoolDownInterval = 20;
    private const int MaxDraws = 30;

    private readonly List<Target> _targets;

    public WitnessHunt(IEnumerable<(MixedWorkload Workload, Witness Witness)> witnesses)
    {
        _targets = [.. witnesses.Where(one => !one.Witness.IsFinal).Select(one => new Target(one.Workload, one.Witness))];
        Publish();
    }

    public ImmutableArray<RequestKind> Missing { get; private set; }

    /// <summary>Returns an operation for an unmet coverage requirement that is due for a retry, or null.</summary>
    public Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        foreach (var target in _targets)
        {
            var interval = slot.IsCoolDown ? CoolDownInterval : target.Interval;
            if ((target.TriedAt is { } last && slot.Index < last + interval) || !admits(target.Kind))
                continue;
            target.Interval = target.TriedAt is null ? FirstInterval : Math.Min(target.Interval * 2, MaxInterval);
            target.TriedAt = slot.Index;
            if (Generate(target, slot) is { } invocation && admits(target.Workload.KindOf(invocation)))
                return invocation;
        }

        return null;
    }

    public void Completed(MixedWorkload workload, Invocation invocation, Completion completion)
    {
        if (_targets.RemoveAll(target => target.Workload == workload && target.Witness.IsShownBy(workload, invocation, completion)) > 0)
            Publish();
    }

    private static Invocation? Generate(Target target, OperationSlot slot) => target.Witness.Generate is { } generate
        ? generate(slot)
        : Enumerable.Range(0, MaxDraws)
            .Select(_ => target.Workload.Next(slot))
            .FirstOrDefault(invocation => target.Witness.Matches(target.Workload, invocation));

    private void Publish() => Missing = [.. _targets.Select(target => target.Kind)];

    private sealed record Target(MixedWorkload Workload, Witness Witness)
    {
        public RequestKind Kind { get; } = MixedWorkload.KindOf(Witness.Commands, writes: false);

        public long? TriedAt { get; set; }

        public int Interval { get; set; }
    }
}
