using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Reproduces a bug with its shortest lives. Any violation that its entry lists counts, at any step.</summary>
internal sealed class ShortestLives(KnownIssue issue, ILifeRunner runner)
{
    public const string Name = "its shortest lives";

    private const int DefaultRounds = 3;

    private readonly LifeCheck _check = new([]);

    /// <param name="rounds">How often each life must pass; null for the default.</param>
    public async Task<ReproResult> RunAsync(int? rounds, CancellationToken stop)
    {
        var (count, worst) = (rounds ?? DefaultRounds, default(ReproResult));
        foreach (var life in Enumerable.Range(0, count).SelectMany(_ => LifeBugs.ListShortest([issue])))
        {
            // The harm of a start may come only with the next write.
            var found = await TryAsync(life.IsWritten || life.IsStopped ? life : life.Then("write"), stop);
            if (found is { ShowsBug: true })
                return worst?.Then(found) ?? found;
            worst ??= found;
        }

        return worst ?? (_check.Doubt is { } doubt
            ? new(Verdict.Unknown, $"its life did not reach its subject: {doubt}")
            : ReproResult.Gone($"no sign of it in {TextLayout.Count(count, "round")} of {Name}", _check.Refusals));
    }

    /// <summary>Takes the last step of a life. A time-out must repeat, since a busy machine can cause one.</summary>
    public static async Task<LifeOutcome> TakeStepAsync(ILifeRunner runner, Life life, CancellationToken stop)
    {
        var outcome = await runner.RunAsync(life, TrialKind.First, stop);
        return outcome[LifeOutcome.Violations].Contains(LifeViolations.NotServing)
            ? await runner.RunAsync(life, TrialKind.Replay, stop)
            : outcome;
    }

    /// <summary>Returns null if the life passes.</summary>
    private async Task<ReproResult?> TryAsync(Life whole, CancellationToken stop)
    {
        var (steps, other) = (new List<(Life, LifeOutcome Outcome)>(), default(ReproResult));
        foreach (var life in whole.ListPrefixes())
        {
            steps.Add((life, await TakeStepAsync(runner, life, stop)));
            _check.Add(life, steps[^1].Outcome);
            foreach (var violation in steps[^1].Outcome[LifeOutcome.Violations].OrderBy(LifeViolations.Rank))
            {
                var failed = new FailedLife([.. steps], violation);
                if (LifeBugs.Find([issue], life, violation) is not null)
                    return failed.ToResult(Verdict.Invalid);
                other ??= failed.ToOtherFailure();
            }
        }

        return other;
    }
}
