using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Looks for a bug in the <see cref="LifeVariants"/> of the lives that show it.</summary>
/// <param name="open">The open bugs. What another of them lists says nothing about this one.</param>
internal sealed class VariantSearch(KnownIssue issue, IEnumerable<Life> shown, IReadOnlyList<KnownIssue> open)
{
    private readonly List<(Life Before, Life Bad)> _variants =
        [.. shown.SelectMany(LifeVariants.List).DistinctBy(one => $"{one.Bad}", StringComparer.Ordinal)];

    public int Count => _variants.Count;

    /// <summary>Returns the shortest life that was found to show the bug; null if none does.</summary>
    public Task<FailedLife?> RunAsync(LifeLanes lanes, CancellationToken stop) => LifeSearch.RunAsync(
        lanes, _variants, one => one.Bad, (one, runner, end) => TryAsync(one.Before, one.Bad, runner, end), stop);

    private async Task<FailedLife?> TryAsync(Life before, Life bad, ILifeRunner runner, CancellationToken stop)
    {
        var shared = new List<(Life Life, LifeOutcome Outcome)>();
        foreach (var call in LifeVariants.ListCalls(bad))
        {
            var steps = shared.ToList();
            foreach (var life in LifeVariants.Continue(bad, call).ListPrefixes(after: steps.Count - 1))
            {
                steps.Add((life, await ShortestLives.TakeStepAsync(runner, life, stop)));
                if (life.Depth <= before.Depth || FindEffect(life, steps[^1].Outcome) is not { } effect)
                    continue;
                if (!await HasWithoutBadStepsAsync(LifeVariants.Continue(before, call), effect, runner, stop))
                    return new(steps, effect);
                break;
            }

            // No key call makes a difference once the bad step has been refused.
            if (steps.Count <= bad.Depth || steps[bad.Depth].Outcome is { HasExit: true } or { IsRefused: true })
                return null;
            shared = steps[..(bad.Depth + 1)];
        }

        return null;
    }

    /// <summary>
    /// Returns the worst violation that the bug's entry shows, whatever its trigger. An exit after damage needs the
    /// trigger too, since a guard may refuse with the same words.
    /// </summary>
    private string? FindEffect(Life life, LifeOutcome outcome)
    {
        var effects = outcome[LifeOutcome.Violations].Where(found => issue.Lives.Any(rule => rule.Covers(found)));
        var exit = $"{LifeViolations.Stops}: {outcome.Exit}";
        if (outcome.Exit is not null && LifeBugs.Find([issue], life, exit) is not null)
            effects = effects.Append(exit);
        return effects.Where(found => LifeBugs.Find(open.Where(one => one.Id != issue.Id), life, found) is null)
            .MinBy(LifeViolations.Rank);
    }

    /// <summary>Checks whether the violation has another cause, which the rest of the proof then has to find.</summary>
    private static async Task<bool> HasWithoutBadStepsAsync(
        Life control, string violation, ILifeRunner runner, CancellationToken stop)
    {
        foreach (var life in control.ListPrefixes())
        {
            if ((await runner.RunAsync(life, TrialKind.First, stop))[LifeOutcome.Violations].Contains(violation))
                return true;
        }

        return false;
    }
}
