using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Withdraws the open bugs that would excuse a violation, but are not confirmed. It is thread-safe.</summary>
internal sealed class LifeExcuses(LifeFindings findings, LifeLog? log, ExcuseTest mayExcuse)
{
    private readonly ConcurrentQueue<LifeChange> _violations = new();

    /// <summary>A violation that the base has too needs no excuse, unless the base's trial is void.</summary>
    public void Add(LifeTrial trial)
    {
        var shared = trial.Base is { IsVoid: false } old ? old[LifeOutcome.Violations] : null;
        foreach (var violation in trial.Candidate[LifeOutcome.Violations].Where(one => shared?.Contains(one) != true))
            _violations.Enqueue(LifeChange.OfViolation(trial, violation));
    }

    /// <summary>Confirms the bugs that list the violations of these trials; null for all trials.</summary>
    public async Task ConfirmAsync(List<LifeTrial>? trials, CancellationToken stop)
    {
        var own = _violations.Where(one => trials?.Exists(trial => ReferenceEquals(trial, one.Trial)) ?? true);
        foreach (var change in own)
        {
            while (findings.Bugs is var bugs && LifeInvariants.FindOpen(change, bugs).Id is { } id
                && !await mayExcuse(bugs.Open.First(issue => issue.Id == id), change.Severity == Severity.Grave, stop))
            {
                findings.Withdraw(id);
                log?.Withdraw(id);
            }
        }
    }
}
