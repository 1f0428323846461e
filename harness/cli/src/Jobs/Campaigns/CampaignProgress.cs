using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Prints one whole line when a run begins and one when it ends, so that runs can overlap.</summary>
/// <param name="recorded">The attempts before the campaign was resumed.</param>
internal sealed class CampaignProgress(Campaign campaign, IReadOnlyList<CampaignEntry> recorded, TextWriter output)
    : ICampaignObserver
{
    /// <summary>How much longer a run takes beside other work, and the share from which it waits for its end.</summary>
    private const double Slowdown = 1.5, MaxShare = 0.95;

    private readonly ConcurrentDictionary<string, Func<double>> _running = new(StringComparer.Ordinal);
    private readonly HashSet<string> _ended = new(recorded.Select(entry => entry.Id), StringComparer.Ordinal);

    /// <summary>Whether to omit the start line of first attempts.</summary>
    public bool IsBrief { get; init; }

    public required Action<CampaignOutcome> Failed { get; init; }

    /// <summary>The runs that have ended. Any thread may ask.</summary>
    public int Done => _ended.Count;

    /// <summary>The runs that are needed or have begun.</summary>
    private int Total { get; set; } =
        campaign.Runs.Count(run => !run.IsSpare || recorded.Any(entry => entry.Id == run.Id));

    /// <summary>Measures the runs that have ended, and the elapsed part of the others. Any thread may ask.</summary>
    public WorkShare Measure() => WorkShare.Of(Done, Total, "runs") with
    {
        Done = (Done + _running.Values.Sum(measure => measure())) / Math.Max(1, Total),
    };

    public void Begins(CampaignRun run, int done, TimeSpan expected)
    {
        var clock = Stopwatch.StartNew();
        if (!_ended.Contains(run.Id))
            _running[run.Id] = () => Math.Min(MaxShare, clock.Elapsed / (Slowdown * expected));
        Total += run.IsSpare && !_ended.Contains(run.Id) ? 1 : 0;
        var text = string.Create(CultureInfo.InvariantCulture, $"{run.Id} (about {expected.TotalSeconds:0} s)");
        if (_ended.Contains(run.Id))
            Write("retry", text);
        else if (!IsBrief)
            Write("start", text);
    }

    public void Ended(CampaignOutcome outcome)
    {
        _running.TryRemove(outcome.Run.Id, out _);
        _ended.Add(outcome.Run.Id);
        var reason = Describe(outcome) is { Length: > 0 } text ? $": {text}" : "";
        Write(
            outcome.Outcome switch
            {
                { Verdict: Verdict.Invalid } => "INVALID",
                { Verdict: Verdict.Valid, NewCauses.IsEmpty: false } => "warning",
                { Reason: OutcomeReason.PreventedByKnownIssue or OutcomeReason.NotTested } => "partial",
                _ => VerdictName.Of(outcome.Verdict),
            },
            string.Create(CultureInfo.InvariantCulture, $"{outcome.Run.Id} ({outcome.Entry.Seconds:0} s){reason}"));
        if (outcome.Verdict == Verdict.Invalid)
        {
            output.WriteLine(PrintableText.Of($"   replay: {outcome.Run.Command}"));
            Failed(outcome);
        }
    }

    public void Steers(string reason) => Write("steer", ErrorLine.Of(reason));

    /// <summary>Summarizes a run's outcome, naming new causes and counting known ones.</summary>
    private static string Describe(CampaignOutcome outcome)
    {
        var decided = outcome.Outcome;
        string[] parts =
        [
            decided switch
            {
                { NewCauses.IsEmpty: false } => "new: " + string.Join(
                    ", ",
                    decided.NewCauses.Select(cause => CauseIdentity.Of(cause).Key).Distinct(StringComparer.Ordinal)),
                { Reason: OutcomeReason.PreventedByKnownIssue } => $"cut short by {NameKnown(decided)}",
                { Reason: OutcomeReason.NotTested } => "not tested, to avoid a known bug",
                { KnownCauses.IsEmpty: false, Verdict: not Verdict.Unknown } => "",
                _ => OutcomeText.Reason(outcome),
            },
            decided.KnownCauses.IsEmpty ? "" : $"{decided.KnownCauses.Length} known",
        ];
        return string.Join("; ", parts.Where(part => part.Length > 0));
    }

    private static string NameKnown(RunOutcome run) => string.Join(
        " or ",
        run.KnownCauses.Select(cause => IssueReference.Parse(cause.Known!).Id).Distinct(StringComparer.Ordinal)
            .DefaultIfEmpty("a known bug"));

    private void Write(string status, string text)
    {
        var total = Total.ToString(CultureInfo.InvariantCulture);
        var ended = _ended.Count.ToString(CultureInfo.InvariantCulture).PadLeft(total.Length);
        output.WriteLine(ErrorLine.Of($"[{ended}{(campaign.FillsBudget ? "" : $"/{total}")}] {status,-7} {text}"));
        output.Flush();
    }
}
