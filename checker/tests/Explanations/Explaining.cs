using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal static class Explaining
{
    public static RunVerdict Explain(this RunSketch sketch, params IssueExplanation[] explanations) =>
        Explain(sketch.Run, new ExplainedIssue("K-1", "K-1 link", [.. explanations]));

    public static RunVerdict Explain(RunRecord run, ExplainedIssue issue, params IChecker[] more)
    {
        IChecker[] checkers =
        [
            new LinearizabilityChecker(),
            new RefusalChecker(),
            new PersistentErrorChecker(),
            new AvailabilityChecker(ClientRequest.Of),
            .. more,
        ];
        var second =
            new SecondCheck(run, (place, corrected) => checkers[place].Check(corrected, CancellationToken.None))
            {
                Workloads = [new("registers", run.History)],
            };
        return second.Apply(RunVerdict.Judge(run, checkers, CancellationToken.None), [issue]);
    }

    /// <summary>"known" or "new" for each kind of cause that an invalid run has.</summary>
    public static string Labels(this RunVerdict verdict) => string.Join(
        ' ',
        verdict.Causes.Where(_ => verdict.Verdict == Verdict.Invalid)
            .Select(cause => cause.Known is null ? "new" : "known").Distinct().Order(StringComparer.Ordinal));

    public static RunSketch Elect(this RunSketch sketch, double time, string node) =>
        sketch.Event(time, RaftObserved.Kind, "leader-elected", node, new RaftObserved(RaftChange.LeaderElected, 1));

    public static RunSketch Step(
        this RunSketch sketch, double time, string name, uint? storageKey = null, uint? raftKey = null) =>
        sketch.Event(time, RunEventKind.RolloutBegin, name).Event(
            time + 0.1, RunEventKind.RolloutEnd, name,
            data: new RolloutEnded(RolloutResult.Done) { StorageKey = storageKey, RaftKey = raftKey });

    /// <summary>Ten calls a second.</summary>
    public static RunSketch Calls(
        this RunSketch sketch, int from, int to, string node, string function, string? error = null)
    {
        for (var tenth = from * 10; tenth < to * 10; tenth++)
            sketch.Call(tenth / 10.0, node, function, function, error, function == "read" ? "nil" : $"{tenth}");
        return sketch;
    }
}
