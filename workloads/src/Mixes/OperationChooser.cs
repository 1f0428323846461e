using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Draws the next operation from the workloads by their weights. Of three clients of a node one does everything, one
/// only reads and one only writes. At a leader that is cut off, reads or writes hang; a client that does both soon
/// hangs too, and none would be left to see how the other kind is served.
/// </summary>
internal sealed class OperationChooser(IEnumerable<MixPart> parts, SeededRandom random)
{
    internal const int Lanes = 3;
    private const int MaxDraws = 50;

    /// <summary>A draw counts as a use of its key, so a client that is refused often skips its turn.</summary>
    private const int MaxRefusals = 3;

    private static readonly RequestKind AnyWrite = new([FunctionName.Write]) { Writes = true, CarriesCanary = true };

    /// <summary>A write that known issues may keep away from followers.</summary>
    public static RequestKind PlainWrite { get; } = new([FunctionName.Write]) { Writes = true };

    private readonly ImmutableArray<MixedWorkload> _turns =
        [.. parts.SelectMany(part => Enumerable.Repeat(part.Workload, part.Kind.Weight))];

    /// <summary>Once none was found, none is looked for again.</summary>
    private bool _hasPlainReads = true;

    /// <summary>An admitted operation, of the lane's sort if one is found; null if no admitted one is.</summary>
    public Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        var wantsRead = _hasPlainReads && (slot.Lane % Lanes == 1 || !admits(AnyWrite));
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
