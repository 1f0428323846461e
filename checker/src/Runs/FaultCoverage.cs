using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Compares the planned faults with those observed to take effect. In a scenario every gap is inconclusive. In a random
/// plan gaps are only listed, unless a fault that the user named, or every fault, never took effect.
/// </summary>
internal sealed class FaultCoverage
{
    private readonly PlanBegan _plan;
    private readonly ILookup<string, (PlannedFault Planned, FaultWitnessed Result)> _faults;
    private readonly List<Finding> _findings = [];
    private readonly List<Untested> _notTested = [];

    public FaultCoverage(PlanBegan plan, RunRecord run)
    {
        _plan = plan;
        var results = run.Timeline.Select(happened => happened.Data).OfType<FaultWitnessed>()
            .ToLookup(result => result.Step, StringComparer.Ordinal);
        _faults = plan.Faults.ToLookup(
            fault => fault.Fault,
            fault => (fault, results[fault.Step].LastOrDefault() ?? Unseen(fault)),
            StringComparer.Ordinal);
        foreach (var fault in _faults)
            Add(fault.Key, [.. fault]);
        foreach (var wait in run.Timeline.Select(happened => happened.Data).OfType<WaitExpired>().Take(1))
            Add(new Untested(UntestedReason.NotReached, WaitExpired.Subject, $"step {wait.Describe()}"), CoverageKinds.WaitExpired, plan.IsScenario);
        AddQuietPeriods([.. run.Timeline.Select(happened => happened.Data).OfType<QuietPeriodSkipped>()]);
        _notTested.AddRange(plan.Avoided.Select(avoided => new Untested(UntestedReason.Avoided, avoided.Name, avoided.Reason)));
    }

    public IReadOnlyList<Finding> Findings => _findings;

    public IReadOnlyList<Untested> NotTested => _notTested;

    public int Witnessed => _faults.Sum(fault => fault.Count(each => each.Result.Outcome == FaultOutcome.Witnessed));

    /// <summary>How often each fault was left out because of a known issue.</summary>
    public IEnumerable<KeyValuePair<string, int>> Avoided => _faults.SelectMany(fault => fault)
        .Where(each => each.Result.Outcome == FaultOutcome.Avoided)
        .CountBy(each => each.Planned.Fault, StringComparer.Ordinal);

    /// <summary>The number of successful injections of each fault that also had unsuccessful ones.</summary>
    public IEnumerable<KeyValuePair<string, int>> PartlyReached => _notTested
        .Where(item => item.Reason == UntestedReason.NotReached)
        .SelectMany(item => _faults[item.Name])
        .Where(each => each.Result.Outcome == FaultOutcome.Witnessed)
        .CountBy(each => each.Planned.Fault, StringComparer.Ordinal);

    private static FaultWitnessed Unseen(PlannedFault fault) =>
        new(fault.Step, FaultOutcome.NotReached, "the plan ended before this fault");

    private void Add(string name, List<(PlannedFault Planned, FaultWitnessed Result)> injections)
    {
        var planned = injections[0].Planned;
        var byOutcome = injections.Select(each => each.Result).ToLookup(result => result.Outcome);
        var isWitnessed = byOutcome.Contains(FaultOutcome.Witnessed);
        var isRequired = _plan.IsScenario || (!isWitnessed && (planned.IsNamed || Witnessed == 0));
        foreach (var results in byOutcome)
        {
            var why = $"{results.First().Evidence} ({results.Count()} of {injections.Count} planned)";
            switch (results.Key)
            {
                case FaultOutcome.Witnessed when results.Select(result => result.Caveat).OfType<string>().FirstOrDefault() is { } caveat:
                    _notTested.Add(new Untested(UntestedReason.NotApplicable, name, caveat));
                    break;
                case FaultOutcome.Avoided:
                    Add(new Untested(UntestedReason.Avoided, name, why), CoverageKinds.FaultAvoided, _plan.IsScenario);
                    break;
                case FaultOutcome.Unsupported:
                    Add(new Untested(UntestedReason.Unsupported, name, why), CoverageKinds.FaultUnsupported,
                        isRequired);
                    break;
                case FaultOutcome.Unavailable:
                    Add(new Untested(UntestedReason.Unavailable, name, why), CoverageKinds.FaultUnavailable,
                        isRequired);
                    break;
                case FaultOutcome.NotReached when !(isWitnessed && planned.IsSporadic):
                    Add(new Untested(UntestedReason.NotReached, name, why), CoverageKinds.FaultNotReached, isRequired);
                    break;
            }
        }
    }

    private void AddQuietPeriods(List<QuietPeriodSkipped> skipped)
    {
        foreach (var same in skipped.GroupBy(period => period.Reason, period => period.Step, StringComparer.Ordinal))
        {
            var why = $"{same.Key} (skipped: {string.Join(", ", same)})";
            var untested = new Untested(UntestedReason.NotReached, QuietPeriodSkipped.Subject, why);
            Add(untested, CoverageKinds.QuietPeriodSkipped, _plan.IsScenario);
        }
    }

    private void Add(Untested untested, string kind, bool isRequired)
    {
        _notTested.Add(untested);
        if (isRequired)
            _findings.Add(new Finding(kind, $"Not tested: {untested.Name}: {untested.Why}.") { IsDoubt = true, Subject = untested.Name });
    }
}
