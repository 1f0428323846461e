using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>
/// Which checks were off and on in runs of the base or last good build. Only a check that is off there too may be off
/// on the candidate. So the change that blinds a check is told once, and no later one is blamed.
/// </summary>
/// <param name="Off">The checks that an unknown format has switched off.</param>
/// <param name="On">The checks that stayed on under a plan which switched them off on the candidate.</param>
internal sealed record BaseSight(ImmutableHashSet<string> Off, ImmutableHashSet<string> On) : IStageResult
{
    /// <summary>A base that has made no run, and so excuses nothing.</summary>
    public static BaseSight Unasked { get; } = new([], []);

    public static IEnumerable<Untested> ListOff(RunVerdict? verdict) =>
        (verdict?.NotTested ?? []).Where(item => item.Reason == UntestedReason.UnknownFormat);

    /// <summary>Describes the checks that are off only on the candidate, and not waived; null for none.</summary>
    /// <param name="runs">The candidate's runs, with their folders.</param>
    public ReportItem? FindBlinded(IEnumerable<(RunVerdict? Verdict, string? Folder)> runs, Waivers waivers)
    {
        var open = runs.SelectMany(run => ListOff(run.Verdict), (run, item) => (run.Folder, Item: item))
            .Where(one => !Off.Contains(one.Item.Name) && !waivers.Cover(one.Item.Name)).ToList();
        if (open is [])
            return null;
        List<string> names = [.. open.Select(one => one.Item.Name).Distinct().Order(StringComparer.Ordinal)];
        var text = names.TrueForAll(On.Contains)
            ? "this change has blinded these checks"
            : "these checks are off, and no run of the base shows that they were off before";
        var problem = ReportItem.Problem(Verdict.Unknown, $"{text}: {string.Join(", ", names)}") with
        {
            Notes = [$"why: {open[0].Item.Why}"],
            Next = new(
                "No line can describe this format. If it is intended, approve that these checks stay off:",
                $"\"allow-skip\": [\"{string.Join("\", \"", names)}\"] in the project file, or --allow-skip "
                    + string.Join(',', names)),
        };
        var lines = SuggestedLines.Of(open.Select(one => one.Item));
        return lines is [] ? problem : problem with
        {
            Remedy = (FormatSection.Title, string.Join(' ', lines.Select(line => $"{line},"))),
            Next = FormatSection.Advise(open.Find(one => !one.Item.Lines.IsEmpty).Folder ?? "RUN"),
        };
    }

    public StageReport Describe(CampaignResult result) =>
        FindBlinded(result.Outcomes.Select(run => (run.Judgement, run.Entry.Folder)), result.Campaign.Waivers)
            is not { } blinded
            ? new("formats", [])
            : new("formats", [new("no check is blinded", Verdict.Unknown, blinded.Text)])
            {
                Clause = blinded.Text,
                Problems = [blinded],
            };
}
