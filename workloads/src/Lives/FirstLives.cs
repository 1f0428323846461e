using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Three whole rollouts. They take seconds, and show most defects of encryption.</summary>
internal static class FirstLives
{
    public static ImmutableArray<Life> All { get; } =
    [
        GuardTable.ParsePhase("BSRK"), GuardTable.ParsePhase("PBSR").Then("rotate-raft"), GuardTable.ParsePhase("GBS"),
    ];

    /// <summary>Runs each life once. It decides nothing: a <see cref="LifeComparison"/> runs them again.</summary>
    /// <param name="sighted">Gets the worst finding of a life's first suspicious step, unless another had it.</param>
    public static Task PreviewAsync(
        LifeLanes lanes, LifeBugs bugs, ImmutableArray<ApprovalLine> approvals, Action<LifeFinding> sighted,
        CancellationToken stop)
    {
        var findings = new LifeFindings(bugs, []);
        var seen = new ConcurrentDictionary<string, bool>(StringComparer.Ordinal);
        return Task.WhenAll(All.Select(RunAsync));

        async Task RunAsync(Life whole)
        {
            await using var loan = await lanes.BorrowAsync(whole, rank: -1, stop);
            foreach (var life in whole.ListPrefixes())
            {
                var trial = await loan.Lane.RunAsync(life, TrialKind.First, stop);
                findings.Add(trial);
                var mayBeLoad = trial.Candidate.IsSilent || trial.Base is { IsSilent: true };
                var worst = findings.Decide(life).Where(one => (one.IsGrave || !mayBeLoad) && IsSuspicious(one))
                    .MinBy(one => one.Change.Rank);
                if (worst is not null && seen.TryAdd(worst.Change.Entry, value: true))
                    sighted(worst);
                if (worst is not null || mayBeLoad)
                    return;
            }
        }

        // The examples of the approvals are only run later.
        bool IsSuspicious(LifeFinding one) => !one.Passes
            && (one.Change.IsViolation || !one.Change.ListForms().Any(form => approvals.Any(form.IsNamedBy)));
    }
}
