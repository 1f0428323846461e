using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The working state for applying one known issue to a run: the evidence, and the findings attributed to the issue.
/// </summary>
internal sealed class ExplanationContext(RunEvidence evidence, ExplainedIssue issue)
{
    private readonly List<Predicate<Finding>> _excuses = [];
    private readonly List<ExcusedEvidence> _counts = [];
    private readonly List<string> _declined = [];
    private int _triggers;
    private List<TriggerWindow> _exposures = [TriggerWindow.Always];

    public ExplainedIssue Issue => issue;

    /// <summary>The run's evidence, shared by all known issues.</summary>
    public RunEvidence Evidence => evidence;

    /// <summary>The run as it was recorded.</summary>
    public RunRecord Run => evidence.Run;

    /// <summary>The violations attributed to this known issue.</summary>
    public List<Finding> Explained { get; } = [];

    /// <summary>Whether the disks proved that the bug took effect, with or without a violation.</summary>
    public bool HasDiskEvidence { get; set; }

    public IssueOutcome Outcome => new(issue.Id)
    {
        Triggers = _triggers,
        Showed = Explained.Count > 0,
        Excused =
        [
            .. _counts.GroupBy(
                count => count.Unit,
                (unit, same) => new ExcusedEvidence(same.Sum(one => one.Count), same.Max(one => one.Total), unit),
                StringComparer.Ordinal),
        ],
        Declined = [.. _declined.Distinct(StringComparer.Ordinal)],
    };

    /// <summary>Checks whether a rule applies: the run does not avoid the issue, or its workaround failed.</summary>
    public bool Applies(IssueExplanation explanation) => FindExposures(explanation).Count > 0;

    public void Apply(IssueExplanation explanation)
    {
        _exposures = FindExposures(explanation);
        explanation.Apply(this);
    }

    /// <summary>Records how often the bug's trigger occurred, keeping the highest count.</summary>
    public void RecordTriggers(int triggers) => _triggers = Math.Max(_triggers, triggers);

    /// <summary>Records for the verdict what was excused, such as 14 of 9,120 requests.</summary>
    public void Count(long count, long total, string unit)
    {
        if (count > 0)
            _counts.Add(new ExcusedEvidence(count, total, unit));
    }

    /// <summary>
    /// Records why the known issue does not cover some evidence. The reason is a clause, shown if a violation remains.
    /// </summary>
    public void Decline(string reason) => _declined.Add(reason);

    /// <summary>
    /// Attributes matching violations to this known issue. The predicate runs after all issues are applied.
    /// </summary>
    public void Excuse(Predicate<Finding> matches) => _excuses.Add(matches);

    public bool Excuses(Finding finding) => !finding.IsRemainder && _excuses.Exists(matches => matches(finding));

    /// <summary>
    /// Finds a trigger's time windows and records their count. A null trigger yields one window for the whole run.
    /// </summary>
    public List<TriggerWindow> FindWindows(IssueTrigger? trigger)
    {
        if (trigger is null)
            return [TriggerWindow.Always];
        var windows = trigger.FindWindows(evidence).Select(KeepExposed).OfType<TriggerWindow>().ToList();
        RecordTriggers(windows.Count);
        return windows;
    }

    private List<TriggerWindow> FindExposures(IssueExplanation explanation) =>
        explanation.EvenIfAvoided || !issue.IsAvoided ? [TriggerWindow.Always]
        : explanation.Triggers.Any() ? FailedWorkarounds.Find(Run, issue.Id)
        : [];

    private TriggerWindow? KeepExposed(TriggerWindow window)
    {
        var open = _exposures.FindAll(exposure => window.End >= exposure.Begin && window.Begin <= exposure.Until);
        var nodes = window.Nodes.RemoveAll(node => !open.Exists(exposure => exposure.Concerns(node)));
        return open.Count == 0 || (nodes.IsEmpty && !window.Nodes.IsEmpty) ? null : window with { Nodes = nodes };
    }
}
