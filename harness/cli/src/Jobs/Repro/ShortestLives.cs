using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Reproduces a bug with its shortest lives. Any violation that its entry lists counts, at any step.</summary>
internal sealed class ShortestLives(KnownIssue issue, ILifeRunner runner)
{
    public const string Name = "its shortest lives";

    private const int DefaultRounds = 3;

    /// <param name="rounds">How often each life must pass; null for the default.</param>
    public async Task<ReproResult> RunAsync(int? rounds, CancellationToken stop)
    {
        var count = rounds ?? DefaultRounds;
        var worst = new ReproResult(Verdict.Valid, $"no sign of it in {TextLayout.Count(count, "round")} of {Name}");
        foreach (var life in Enumerable.Range(0, count).SelectMany(_ => LifeBugs.ListShortest([issue])))
        {
            worst = await TryAsync(life, stop) ?? worst;
            if (worst.ShowsBug)
                break;
        }

        return worst;
    }

    /// <summary>Returns null if the life passes.</summary>
    private async Task<ReproResult?> TryAsync(Life whole, CancellationToken stop)
    {
        ReproResult? other = null;
        foreach (var life in whole.ListPrefixes())
        {
            var outcome = await runner.RunAsync(life, TrialKind.First, stop);

            // A busy machine can cause a time-out.
            if (outcome[LifeOutcome.Violations].Contains(LifeViolations.NotServing))
                outcome = await runner.RunAsync(life, TrialKind.Replay, stop);
            foreach (var violation in outcome[LifeOutcome.Violations].OrderBy(LifeViolations.Rank))
            {
                var text = LifeViolations.Describe(violation);
                List<string> details =
                [
                    .. life.Describe().Select(step => $"> {step}"),
                    "  expected: no violation",
                    $"  actual:   {text} ({LifeViolations.Split(violation).Kind})",
                    .. outcome.Evidence.Lines.Select(line => $"  {line}"),
                ];
                if (LifeBugs.Find([issue], life, violation) is not null)
                    return new(Verdict.Invalid, text) { Details = details };
                other ??= new(Verdict.Unknown, $"its life has another violation: {text}") { Details = details };
            }
        }

        return other;
    }
}
