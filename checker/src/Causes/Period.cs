using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>The time during which a fault or a rollout step was active, in nanoseconds since the start of the run.</summary>
/// <param name="Name">The name of the fault or step.</param>
/// <param name="Nodes">The nodes that it was aimed at.</param>
/// <param name="Begin">When it began.</param>
/// <param name="End">When it ended; null if it never did.</param>
internal sealed record Period(string Name, ImmutableArray<string> Nodes, long Begin, long? End)
{
    /// <inheritdoc cref="FaultBegan.FailingPlace"/>
    public Place? FailingPlace { get; private init; }

    private FaultActions Actions { get; init; }

    public static ImmutableArray<Period> Faults(ImmutableArray<RunEvent> timeline) =>
        Pair(timeline, RunEventKind.FaultBegin, RunEventKind.FaultEnd);

    public static ImmutableArray<Period> Steps(ImmutableArray<RunEvent> timeline) =>
        Pair(timeline, RunEventKind.RolloutBegin, RunEventKind.RolloutEnd);

    /// <summary>Whether a moment lies within the period, or at most <paramref name="grace"/> nanoseconds after it.</summary>
    public bool Covers(long time, long grace = 0) => time >= Begin && (End is not { } end || time <= end + grace);

    public bool Does(FaultActions actions) => (Actions & actions) != FaultActions.None;

    private static ImmutableArray<Period> Pair(ImmutableArray<RunEvent> timeline, string beginKind, string endKind) =>
    [
        .. from begin in timeline
           where begin.Kind == beginKind
           let end = timeline.FirstOrDefault(other => other.Kind == endKind && other.Time >= begin.Time && Ends(other, begin))
           let fault = begin.Data as FaultBegan
           select new Period(begin.Name, begin.Nodes, begin.Time, end?.Time)
           {
               Actions = ReleasedFaults.Complete(begin.Name, fault?.Actions),
               FailingPlace = fault?.FailingPlace ?? ReleasedFaults.FindFailingPlace(timeline, begin),
           },
    ];

    /// <summary>
    /// Checks whether <c>end</c> closes <c>begin</c>. Step IDs are compared too, because faults with the same name may
    /// overlap.
    /// </summary>
    private static bool Ends(RunEvent end, RunEvent begin) =>
        end.Name == begin.Name && (end.Data as FaultEnded)?.Step == (begin.Data as FaultBegan)?.Step;
}
