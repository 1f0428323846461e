using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Runs the shipped lives of one feature, until a violation that no open bug lists.</summary>
internal sealed class FeatureTrial(Feature feature, IReadOnlyList<KnownIssue> open)
{
    private readonly List<GuardCase> _cases = [.. FeatureLives.ListOf(feature)];
    private readonly FeatureLives _successes = new(new() { Expected = [feature] });
    private readonly Lock _lock = new();
    private int _passed, _lacking, _missed;

    public int Count => _cases.Count;

    public async Task<ReproResult> RunAsync(LifeLanes lanes, CancellationToken stop)
    {
        if (await LifeSearch.RunAsync(lanes, _cases, one => one.Life, TryAsync, stop) is { } failed)
            return failed.ToResult(Verdict.Invalid);
        var doubt = _successes.AddTo(new("", "", 0)).Doubts.FirstOrDefault()
            ?? (_missed > 0 ? $"{_missed} of its lives missed their aim: try a quieter machine" : null);
        return doubt is not null ? new(Verdict.Unknown, doubt) : new(
            Verdict.Valid,
            $"{_passed} of its lives passed" + (_lacking > 0 ? $", and {_lacking} need what the build lacks" : ""));
    }

    private async Task<FailedLife?> TryAsync(GuardCase one, ILifeRunner runner, CancellationToken stop)
    {
        var steps = new List<(Life Life, LifeOutcome Outcome)>();
        foreach (var life in one.Life.ListPrefixes(after: one.Phase.Depth).Where(life => !life.IsStopped))
        {
            if (steps is [.., { Outcome.HasExit: true }] && !life.Step.IsStart)
                continue;
            var outcome = await ShortestLives.TakeStepAsync(runner, life, stop);
            steps.Add((life, outcome));
            lock (_lock)
                _successes.Add(life, outcome);
            if (outcome.IsUnsupported)
            {
                Interlocked.Increment(ref _lacking);
                return null;
            }

            if (outcome[LifeOutcome.Violations].Where(found => LifeBugs.Find(open, life, found) is null)
                .MinBy(LifeViolations.Rank) is { } violation)
                return new(steps, violation);
        }

        Interlocked.Increment(ref steps[^1].Outcome.IsVoid ? ref _missed : ref _passed);
        return null;
    }
}
