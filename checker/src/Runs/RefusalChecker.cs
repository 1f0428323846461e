using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that tampered nodes refuse to start (spec §4.6, §5.5, §10), and that no other node refuses or exits on its
/// own. The verdict is unknown if a tampered start missed its intended check, no start was recorded, the suite's flags
/// were rejected, or a node was killed externally.
/// </summary>
internal sealed class RefusalChecker : IChecker
{
    public string Name => "refusals";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var starts = run.Timeline.Where(happened => happened.Kind == RunEventKind.NodeStart).ToList();
        var stops = NodeStops.Of(run);
        var unprovoked = stops.Where(stop => stop.Kind == NodeStopKind.Unprovoked).ToList();
        ImmutableArray<Finding> violations =
        [
            .. starts.Where(MustRefuse).Select(start => FindMissedRefusal(run, start)).OfType<Finding>(),
            .. unprovoked.Where(stop => stop.IsRefusal).Select(Describe),
            .. run.Timeline.Where(happened => happened.Kind == RunEventKind.Note).Select(FindInNote).OfType<Finding>(),
            .. unprovoked.Where(stop => !stop.IsRefusal).Select(Describe),
            .. LoggedPanics.Find(run, stops),
            .. HiddenDecryptions.Find(run, stops),
        ];
        var gaps = FindGaps(run, starts, stops).Select(gap => gap with { IsDoubt = true }).ToImmutableArray();
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("starts", starts.Count)
            .Add("tampered-starts", starts.Count(MustRefuse))
            .Add("refusals", stops.Count(stop => stop.IsRefusal))
            .Add("deaths", stops.Count(stop => !stop.IsRefusal && stop.Kind != NodeStopKind.Allowed));
        var verdict = !violations.IsEmpty ? Verdict.Invalid : gaps.IsEmpty ? Verdict.Valid : Verdict.Unknown;
        return new CheckResult(Name, verdict, [.. violations, .. gaps], looked)
        {
            NotTested =
            [
                .. gaps
                    .Where(gap => gap.Subject is not null)
                    .Select(gap => new Untested(UntestedReason.NotReached, gap.Subject!, gap.Message))
            ],
        };
    }

    private static bool MustRefuse(RunEvent start) => NodeStops.TamperedStarts.Contains(start.Name);

    private static StartResult? ResultOf(RunEvent start) => (start.Data as NodeStarted)?.Result;

    private static Finding? FindMissedRefusal(RunRecord run, RunEvent start)
    {
        var way = FindTamperingVariant(run, start);
        var what = way is null ? DescribeTampering(start) : $"{DescribeTampering(start)} ({way})";
        var finding = ResultOf(start) switch
        {
            StartResult.Ready when (start.Name, way) is (StartReason.ForgedSidecar, NodeTampered.ReadableSidecar) =>
                null,
            StartResult.Ready => About(start, RunKinds.StartedInSpite,
                $"started with {what} {At(start)}, but should have refused to start."),
            StartResult.Silent =>
                About(
                    start,
                    RunKinds.HungInSpite,
                    $"hung when it was started with {what} {At(start)}: it should have refused to start, but neither "
                        + "exited nor served."),
            _ => null,
        };

        // A start without several flags does not tell which check is missing.
        var isTelling = start.Name != StartReason.DroppedFlags || way?.Contains("--", StringComparison.Ordinal) == true;
        return finding is null ? null : finding with
        {
            Time = start.Time,
            Variant = Signatures.Join(start.Name, isTelling ? way : null),
        };
    }

    private static Finding? FindInNote(RunEvent note) => note.Name switch
    {
        RunNote.ChangedByRefusal =>
            About(note, RunKinds.ChangedByRefusal, $"refused to start {At(note)}, but still modified its sidecar.")
                with
            { Time = note.Time },
        JoinedWithoutKeys.Note =>
            About(note, note.Name, $"had caught up with an encrypted cluster {At(note)}, but still had no keys.")
                with
            { Time = note.Time, Variant = "newcomer" },
        _ => null,
    };

    private static Finding Describe(NodeStop stop)
    {
        var how = new NodeExited(stop.ExitCode, stop.Error.Text).Describe();
        var finding = stop.IsRefusal switch
        {
            true when MustRefuse(stop.Event) => About(stop.Event, RunKinds.Died,
                $"was started with {DescribeTampering(stop.Event)} {At(stop.Event)}, and did not refuse with an error "
                    + $"and exit code 1: {how}"),
            true => About(stop.Event, RunKinds.RefusedWithoutCause,
                $"refused to start {At(stop.Event)} (start reason: {stop.Event.Name}): {how}"),
            false => About(stop.Event, RunKinds.Died, $"exited unexpectedly {At(stop.Event)}: {how}"),
        };
        return finding with { Time = stop.Event.Time, Variant = stop.Error.Signature, Frames = stop.Error.Frames };
    }

    private static IEnumerable<Finding> FindGaps(RunRecord run, List<RunEvent> starts, ImmutableArray<NodeStop> stops)
    {
        if (starts.Count == 0)
            yield return new Finding(CoverageKinds.NoStarts, "The timeline records no node start.");
        foreach (var start in starts.Where(start => !MustRefuse(start) && ResultOf(start) == StartResult.Silent))
            yield return About(start, CoverageKinds.SilentStart,
                $"neither responded nor exited when it was started {At(start)}.");
        foreach (var stop in stops.Where(stop => stop.Kind == NodeStopKind.Killed))
            yield return About(
                stop.Event,
                "killed",
                $"was killed {At(stop.Event)}, but not by this suite: check whether the machine ran out of memory.");
        foreach (var stop in stops.Where(stop => stop.Kind == NodeStopKind.WrongFlags))
            yield return About(stop.Event, CoverageKinds.WrongFlags, $"rejected the flags that the suite gave it {At(stop.Event)}: {stop.Error.Text}");
        foreach (var stop in stops.Where(stop => stop.Kind == NodeStopKind.Demanded))
        {
            if (FindOtherReason(starts, stops, stop) is not { } other)
                continue;
            var message =
                $"refused to start with {DescribeTampering(stop.Event)} {At(stop.Event)}, but also refuses without the "
                    + $"tampering, so the check was not tested: {other.Error.Signature}.";
            yield return About(stop.Event, CoverageKinds.RefusalNotReached, message) with { Subject = FindFault(run, stop.Event) };
        }

        foreach (var tampered in run.Timeline.Where(happened => happened.Kind == RunEventKind.Tampered)
            .DistinctBy(happened => happened.Name))
        {
            if (starts.TrueForAll(start => start.Name != tampered.Name))
                yield return new Finding(
                    CoverageKinds.NoControl,
                    $"A node was tampered with ({tampered.Name}), but no later start shows how it reacted.")
                { Subject = FindFault(run, tampered) };
        }
    }

    /// <summary>
    /// Finds evidence that a node refused to start for a reason other than tampering. Either an untampered start failed
    /// with the same error, or the node also refused its next untampered start.
    /// </summary>
    private static NodeStop? FindOtherReason(List<RunEvent> starts, ImmutableArray<NodeStop> stops, NodeStop tampered)
    {
        var next = starts
            .SkipWhile(start => !ReferenceEquals(start, tampered.Event))
            .FirstOrDefault(start => !MustRefuse(start) && start.Nodes.FirstOrDefault() == tampered.Node);
        return stops.FirstOrDefault(stop => stop is { Kind: NodeStopKind.Unprovoked, IsRefusal: true }
            && (ReferenceEquals(stop.Event, next) || stop.Error.Signature == tampered.Error.Signature));
    }

    private static string FindFault(RunRecord run, RunEvent happened) =>
        Period.Faults(run.Timeline).LastOrDefault(fault =>
            fault.Covers(happened.Time) && fault.Nodes.Intersect(happened.Nodes, StringComparer.Ordinal).Any())?.Name
        ?? happened.Name;

    /// <summary>Returns the variant of tampering applied before a start, if the fault has several.</summary>
    private static string? FindTamperingVariant(RunRecord run, RunEvent start) =>
        run.Timeline.Where(happened => happened.Time <= start.Time && happened.Nodes.SequenceEqual(start.Nodes))
            .Select(happened => happened.Data).OfType<NodeTampered>().LastOrDefault()?.Variant;

    private static string DescribeTampering(RunEvent start) => start.Name switch
    {
        StartReason.WipedSidecar => "its sidecar removed",
        StartReason.OlderSidecar => "an older sidecar of its own",
        StartReason.ForgedSidecar => "a modified sidecar",
        StartReason.WrongKek => "a wrong KEK file",
        StartReason.NoKeyService => "a failing key service",
        _ => "missing flags",
    };

    private static Finding About(RunEvent happened, string kind, string what) =>
        new(kind, $"{happened.Nodes.FirstOrDefault()} {what}") { Node = happened.Nodes.FirstOrDefault() };

    private static string At(RunEvent happened) => string.Create(CultureInfo.InvariantCulture, $"at {happened.Time / 1e9:0.0} s");
}
