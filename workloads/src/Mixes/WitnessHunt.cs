using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Generates the operations whose witnesses a run still lacks: each at once, then at growing intervals, and often
/// again during the cool-down. Only <see cref="Missing"/> may be used from several threads.
/// </summary>
internal sealed class WitnessHunt
{
    /// <summary>Intervals between two attempts at one witness, in events of the history.</summary>
    private const int FirstInterval = 60, MaxInterval = 2_000, CoolDownInterval = 20;
    private const int MaxDraws = 30;

    private readonly List<Target> _targets;

    public WitnessHunt(IEnumerable<(MixedWorkload Workload, Witness Witness)> witnesses)
    {
        _targets = [.. witnesses.Where(one => !one.Witness.IsFinal).Select(one => new Target(one.Workload, one.Witness))];
        Publish();
    }

    public ImmutableArray<RequestKind> Missing { get; private set; }

    /// <summary>An operation for a witness that is due, if there is one.</summary>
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
