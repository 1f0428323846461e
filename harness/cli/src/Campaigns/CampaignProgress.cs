using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Prints one whole line when a run begins and one when it ends, so that runs can overlap.</summary>
/// <param name="recorded">The attempts before the campaign was resumed.</param>
internal sealed class CampaignProgress(
    Campaign campaign, IReadOnlyList<CampaignEntry> recorded, CampaignEstimate estimate, TextWriter output)
    : ICampaignObserver
{
    private const int RunsPerEstimate = 10;

    private readonly List<CampaignEntry> _attempts = [.. recorded];
    private readonly HashSet<string> _ended = new(recorded.Select(entry => entry.Id), StringComparer.Ordinal);

    public void Begins(CampaignRun run, int done, TimeSpan expected) => Write(
        _ended.Contains(run.Id) ? "retry" : "start",
        string.Create(CultureInfo.InvariantCulture, $"{run.Id} (about {expected.TotalSeconds:0} s)"));

    public void Ended(CampaignOutcome outcome)
    {
        _ended.Add(outcome.Run.Id);
        var reason = Describe(outcome) is { Length: > 0 } text ? $": {text}" : "";
        Write(
            outcome.Outcome.Verdict == Verdict.Invalid ? "INVALID" : VerdictName.Of(outcome.Outcome.Verdict),
            string.Create(CultureInfo.InvariantCulture, $"{outcome.Run.Id} ({outcome.Entry.Seconds:0} s){reason}"));
        _attempts.Add(outcome.Entry);
        if (!campaign.FillsBudget && _attempts.Count % RunsPerEstimate == 0 && _ended.Count < campaign.Runs.Length)
            Write("left", string.Create(CultureInfo.InvariantCulture, $"about {estimate.MinutesLeft(_attempts)} min"));
    }

    public void Steers(string reason) => Write("steer", ErrorLine.Of(reason));

    /// <summary>Names the new causes, and counts the known ones. The report has the rest.</summary>
    private static string Describe(CampaignOutcome outcome)
    {
        var decided = outcome.Outcome;
        string[] parts =
        [
            decided switch
            {
                { NewCauses.IsEmpty: false } => "new: " + string.Join(
                    ", ",
                    decided.NewCauses.Select(cause => CauseIdentity.Of(cause).Name).Distinct(StringComparer.Ordinal)),
                { Reason: OutcomeReason.PreventedByKnownIssue } => "other runs must make up for a known bug",
                { Reason: OutcomeReason.NotTested } => "not tested, to avoid a known bug",
                { KnownCauses.IsEmpty: false, Verdict: not Verdict.Unknown } => "",
                _ => OutcomeText.Reason(outcome),
            },
            decided.KnownCauses.IsEmpty ? "" : $"{decided.KnownCauses.Length} known",
        ];
        return string.Join("; ", parts.Where(part => part.Length > 0));
    }

    private void Write(string status, string text)
    {
        var total = campaign.Runs.Length.ToString(CultureInfo.InvariantCulture);
        var ended = _ended.Count.ToString(CultureInfo.InvariantCulture).PadLeft(total.Length);
        output.WriteLine(TextLayout.Clip($"[{ended}{(campaign.FillsBudget ? "" : $"/{total}")}] {status,-7} {text}"));
        output.Flush();
    }
}
