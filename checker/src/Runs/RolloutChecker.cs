using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that all planned rollout steps completed; unreached or unsupported ones are inconclusive. It returns
/// <see cref="Verdict.Invalid"/> only if a healthy cluster kept refusing a legal step, or an acknowledged rewrap left
/// keys under the old KEK.
/// </summary>
/// <param name="actions">The steps that must have been taken, by name, each as often as it was planned.</param>
internal sealed class RolloutChecker(ImmutableArray<string> actions) : IChecker
{
    public const string Title = "rollout";

    public string Name => Title;

    /// <summary>
    /// The rollout steps that the node is known to refuse in this cluster. Their refusal is reported but does not
    /// affect the verdict.
    /// </summary>
    public ImmutableArray<string> MayBeRefused { get; init; } = [];

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var ends = run.Timeline.Where(happened => happened.Kind == RunEventKind.RolloutEnd).ToLookup(happened => happened.Name, StringComparer.Ordinal);
        var dropped = run.Timeline.Select(happened => happened.Data).OfType<StepDropped>().ToLookup(step => step.Action, StringComparer.Ordinal);
        var open = actions.CountBy(action => action, StringComparer.Ordinal)
            .Where(planned => ends[planned.Key].Count(end => Is(end, RolloutResult.Done)) + dropped[planned.Key].Count() < planned.Value)
            .Select(planned => planned.Key)
            .ToList();
        var unsupported = open.FindAll(action => ends[action].Any(end => Is(end, RolloutResult.Unsupported)));
        var missing = open.Except(unsupported, StringComparer.Ordinal)
            .Select(action => Missing(action, LastFailure(ends[action])) with { Time = GaveUpAt(ends[action]) })
            .ToList();
        var rewrap = ends[KekRotation.Step].FirstOrDefault(end => Is(end, RolloutResult.Done));
        var violations = IncompleteRewraps(run, rewrap).ToList();
        violations.AddRange(run.Timeline.Select(end => FindRefusal(run, end)).OfType<Finding>());

        // Earlier releases did not require unsupported steps, and their runs keep their verdicts.
        var doubts = PlanBegan.Find(run) is null
            ? missing
            : [.. missing, .. unsupported.Except(MayBeRefused, StringComparer.Ordinal)
                .Select(action => Unsupported(action, Why(ends[action])))];
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("steps", actions.Length)
            .Add("done", actions.Distinct().Sum(action => ends[action].Count(end => Is(end, RolloutResult.Done))))
            .Add("attempts", run.Timeline.Count(happened => happened.Kind == RunEventKind.RolloutAttempt))
            .AddRange(dropped.SelectMany(steps => ends[steps.Key]).Where(end => Is(end, RolloutResult.Done))
                .AggregateBy(end => CoverageChecker.ReachedCount(end.Name), 0L, (count, _) => count + 1));
        var verdict = violations.Count > 0 ? Verdict.Invalid : doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        return new CheckResult(Name, verdict, [.. violations, .. doubts], looked)
        {
            NotTested = [.. open.Select(action => unsupported.Contains(action)
                ? new Untested(UntestedReason.Unsupported, action, Why(ends[action]))
                : new Untested(UntestedReason.NotReached, action, LastFailure(ends[action])?.Detail ?? "the plan ended before this step")),
                .. dropped.Select(steps => new Untested(UntestedReason.NotReached, steps.Key, steps.First().Reason))],
        };
    }

    private static bool Is(RunEvent end, RolloutResult result) => (end.Data as RolloutEnded)?.Result == result;

    private static RunEvent? LastFailure(IEnumerable<RunEvent> ends) => ends.LastOrDefault(end => !Is(end, RolloutResult.Done));

    private static long? GaveUpAt(IEnumerable<RunEvent> ends) =>
        ends.LastOrDefault() is { } last && !Is(last, RolloutResult.Done) ? last.Time : null;

    private static Finding Missing(string action, RunEvent? end) =>
        new(CoverageKinds.StepNotDone, end is null
            ? $"The step {action} was not reached."
            : $"The step {action} did not complete: {(end.Data as RolloutEnded)?.Refusal ?? end.Detail}.")
        {
            IsDoubt = true,
            Subject = action,
        };

    private static string Why(IEnumerable<RunEvent> ends) =>
        (ends.Last(end => Is(end, RolloutResult.Unsupported)).Data as RolloutEnded)?.Note
        ?? "the node replies to its call with gRPC Unimplemented";

    private static Finding Unsupported(string action, string why) =>
        new(CoverageKinds.StepUnsupported, $"Not tested: {action}: {why}.")
        {
            IsDoubt = true,
            Subject = action,
        };

    private static IEnumerable<Finding> IncompleteRewraps(RunRecord run, RunEvent? rewrap)
    {
        foreach (var happened in run.Timeline.Where(happened => happened.Time >= rewrap?.Time))
        {
            if (happened is not { Data: KeysNotRewrapped { HasApplied: true } keys, Nodes: [var node] }
                || (keys.UnderNextKek.IsEmpty && !KekRotation.IsPrepared(run, rewrap!.Time)))
                continue;
            var message =
                $"{node} applied an acknowledged rewrap, but still has data keys that only the old KEK can unwrap: "
                    + $"{string.Join(", ", keys.UnderOldKek)}. It cannot start once that KEK is destroyed.";
            yield return new Finding(KeyStateKinds.RewrapIncomplete, message) { Node = node, Time = happened.Time };
        }
    }

    /// <summary>
    /// Reports a refused step. A retirement may also wait for the store's retention and the log's purge (spec §9),
    /// which the suite cannot see, so its refusal only leaves the step undone. So does the refusal of a key id that a
    /// workaround has taken, by registering writers under it.
    /// </summary>
    private static Finding? FindRefusal(RunRecord run, RunEvent end) => end.Data is RolloutEnded { Refusal: { } reason }
        && !end.Name.StartsWith(KeyRetirement.Step, StringComparison.Ordinal)
        && !(end.Name == "rotate-storage" && WorkaroundUsed.In(run.Timeline).SelectMany(used => used.Keys)
            .Any(key => reason.Split([' ', '=', ',', ';', ':']).Contains($"{key}", StringComparer.Ordinal)))
        ? new Finding(RunKinds.StepRefused, $"A healthy cluster kept refusing {end.Name}: {reason}")
        {
            Time = end.Time,
            Variant = Signatures.Join(end.Name, ErrorSignature.Of(reason)),
        }
        : null;
}
