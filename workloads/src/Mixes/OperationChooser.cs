using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Picks operations from the workloads by weight. Of every three clients, one only reads and one only writes, so that
/// both kinds still reach a partitioned leader when one kind hangs.
/// </summary>
internal sealed class OperationChooser(IEnumerable<MixPart> parts, SeededRandom random)
{
    internal const int Lanes = 3;
    private const int MaxDraws = 50;

    /// <summary>
    /// The number of disallowed operations that a client generates before giving up its turn. It is low because even an
    /// unsent operation counts toward its key's use limit.
    /// </summary>
    private const int MaxRefusals = 3;

    /// <summary>
    /// A generic write request, used to ask whether known issues forbid sending writes to a follower.
    /// </summary>
    public static RequestKind PlainWrite { get; } = new([FunctionName.Write]) { Writes = true };

    private readonly ImmutableArray<MixedWorkload> _turns =
        [.. parts.SelectMany(part => Enumerable.Repeat(part.Workload, part.Kind.Weight))];

    /// <summary>Whether the workloads can generate non-transactional reads. Cleared after one failed search.</summary>
    private bool _hasPlainReads = true;

    /// <summary>
    /// Generates an allowed operation, preferring the client's read-only or write-only role. Returns null if none is
    /// allowed.
    /// </summary>
    public Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        var wantsRead = _hasPlainReads && (slot.Lane % Lanes == 1 || !admits(PlainWrite));
        var wantsWrite = !wantsRead && slot.Lane % Lanes == 2;
        Invocation? fallback = null;
        var refusals = 0;
        for (var draw = 0; draw < MaxDraws; draw++)
        {
            var workload = random.Pick(_turns);
            var invocation = workload.Next(slot);
            var kind = workload.KindOf(invocation);
            var suits = wantsRead ? workload.IsPlainRead(invocation) : kind.Writes || !wantsWrite;
            var isAdmitted = admits(kind);
            fallback = isAdmitted ? invocation : fallback;
            if (suits && (isAdmitted || ++refusals == MaxRefusals))
                return fallback;
        }

        _hasPlainReads &= !wantsRead || refusals > 0;
        return fallback;
    }
}
