using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The working state for applying one known issue to a run: the evidence, and the findings attributed to the issue.
/// </summary>
internal sealed class ExplanationContext(RunEvidence evidence, ExplainedIssue issue)
{
    private readonly List<(Predicate<Finding> Matches, int? AtMost)> _excuses = [];
    private readonly List<ExcusedEvidence> _counts = [];
    private readonly List<string> _declined = [];
    private int _triggers;
    private List<TriggerWindow> _exposures = [TriggerWindow.Always];

    public ExplainedIssue Issue => issue;

    /// <summary>The run's evidence, shared by all known issues.</summary>
    public RunEvidence Evidence => evidence;

    /// <summary>The run as it was recorded, without any correction.</summary>
    public RunRecord Run => evidence.Run;

    public HistoryEditor History => evidence.History;

    /// <summary>The violations attributed to this known issue.</summary>
    public List<Finding> Explained { get; } = [];

    /// <summary>More specific findings that are reported in place of <c>Explained</c>, if there are any.</summary>
    public List<Finding> Diagnoses { get; } = [];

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

    /// <summary>
    /// Returns the time from which a known-issue rule may explain findings, or null for never. If the run works around
    /// the issue, this is when the workaround first failed.
    /// </summary>
    public long? AppliesFrom(IssueExplanation explanation) => FindExposures(explanation).FirstOrDefault()?.Begin;

    public void Apply(IssueExplanation explanation)
    {
        _exposures = FindExposures(explanation);
        var version = History.Version;
        explanation.Apply(this);
        HasDiskEvidence |= explanation.Stage < ExplanationStage.Weaken && History.Version != version;
    }

    /// <summary>Records how often the bug's trigger occurred, keeping the highest count.</summary>
    public void RecordTriggers(int triggers) => _triggers = Math.Max(_triggers, triggers);

    /// <summary>Records for the verdict what was weakened or corrected, such as 14 of 9,120 reads.</summary>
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
    /// <param name="atMost">The limit for <see cref="EnforceLimits"/>; null for none.</param>
    public void Excuse(Predicate<Finding> matches, int? atMost = null) => _excuses.Add((matches, atMost));

    /// <summary>Withdraws each excuse that matches more violations than its limit, once those are diagnosed.</summary>
    public void EnforceLimits(CheckResult result)
    {
        foreach (var excuse in _excuses.FindAll(one => one.AtMost is not null))
        {
            var count = result.Violations.Count(excuse.Matches.Invoke);
            if (count > excuse.AtMost && _excuses.Remove(excuse))
                Decline($"it allows {excuse.AtMost} such findings, and the run has {count}");
        }
    }

    public bool Excuses(Finding finding) => !finding.IsRemainder && _excuses.Exists(one => one.Matches(finding));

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
