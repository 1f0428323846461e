using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The format-independent content of a campaign's <c>report.html</c> and <c>summary.md</c>.</summary>
/// <param name="folder">Where the page will be, for its links to the runs; null for none.</param>
internal sealed class CampaignDocument(CampaignResult result, string? folder = null)
{
    /// <summary>The maximum number of required guarantees to spell out before showing only a count.</summary>
    private const int MaxRequired = 3;

    /// <summary>
    /// The most bugs to name in the summary that are shared with the base build but are not known issues.
    /// </summary>
    private const int MaxShared = 1;

    public Campaign Campaign => result.Campaign;

    public ImmutableArray<PromiseRow> Promises { get; } = PromiseRow.ListAll(result);

    public string Headline { get; } = CampaignHeadline.Of(result);

    public string Question => CampaignQuestion.Of(Campaign).Text;

    public CampaignAnswer Answer => field ??= CampaignQuestion.Of(Campaign).Answer(result, Promises, Problems);

    /// <summary>The release recommendation, regardless of the campaign's purpose.</summary>
    public CampaignAnswer Advice => field ??= CampaignQuestion.Release.Answer(result, Promises, Problems);

    /// <summary>Whether the report covers release readiness rather than only new findings.</summary>
    public bool IsAboutRelease => CampaignQuestion.Of(Campaign) == CampaignQuestion.Release;

    public bool IsAboutChange => CampaignQuestion.Of(Campaign) == CampaignQuestion.Change;

    public List<ReportItem> Problems { get; } = CampaignProblems.List(result);

    /// <summary>
    /// One line each on the changes since the baseline, on bugs that no known issue covers and, if the campaign has
    /// passed, on its stages.
    /// </summary>
    public IEnumerable<string> Summaries => (result.Verdict == Verdict.Valid ? StageSummaries : [])
        .Append(BaselineChange.Of(result) is { } change ? $"Since the baseline: {change.Counts}" : null)
        .Concat(BugSections.DescribeShared(result).Items.Take(MaxShared).Select(bug => $"Not listed: {bug.Text}"))
        .OfType<string>();

    public Advice? Next => NameDownload(NextStep.Choose(result, Problems), run => !Directory.Exists(run));

    /// <summary>The next step for a script; null if the campaign has passed.</summary>
    public NextAction? Action => NextAction.Of(result, Next);

    /// <summary>The <see cref="Next"/> step for a reader on another machine.</summary>
    public Advice? PortableNext =>
        NameDownload(NextStep.Choose(result, Problems), IsElsewhere) is var next && next is { Command: { } command }
            ? next with { Command = PortableCommand.Format(command, Environment.CurrentDirectory) }
            : next;

    /// <summary>What is worse than in the baseline; empty unless the report is about a release.</summary>
    public ReportSection Worse => WorseSection.Describe(result);

    public string? KnownLine => BugSections.Count(result);

    public IEnumerable<ReportSection> KnownBugs => BugSections.List(result).Where(section => !section.IsEmpty);

    public ReportSection Tested =>
        new("tested", "What was tested", [.. ListFacts().Select(fact => new ReportItem(fact.Label, fact.Value))]);

    public ReportSection Harms => HarmSection.Describe(result);

    public ReportSection Disk => StolenDisk.Describe(result, Promises);

    private IEnumerable<string> StageSummaries => result.StageReports.SelectMany(stage => stage.Overview);

    /// <summary>Returns the sections for failures and inconclusive results, with portable replay commands.</summary>
    public IEnumerable<ReportSection> ListProblems() =>
        from problem in Problems.Index()
        let item = IsAboutChange && problem.Item is { Tone: Tone.Bad, Approval: null }
            ? problem.Item with { Approval = ReportItem.NoApproval }
            : problem.Item
        group MakePortable(item) with { Id = $"problem-{problem.Index + 1}" }
            by (item.Tone, IsWarning: item.Label == CampaignProblems.Warning) into same
        select same.Key.Tone == Tone.Bad ? new ReportSection("failed", "What failed", [.. same])
            : same.Key.IsWarning ? new ReportSection("warnings", "Not listed, but only a warning", [.. same])
            : new ReportSection("undecided", "What has no result", [.. same]);

    /// <summary>
    /// Returns the detail sections, excluding known bugs. Except in release reports, all are collapsed.
    /// </summary>
    public List<ReportSection> ListDetails()
    {
        var gaps = result.Gaps;
        var waived = gaps.Where(gap => gap.IsWaived).Select(Describe).ToImmutableArray();
        List<ReportSection> sections =
        [
            .. IsAboutRelease ? PromiseSections.List(Campaign, Promises) : [Tested],
            ReportSection.Of(("Other tests", [.. StageSummaries.Except(Summaries, StringComparer.Ordinal)])),
            BugSections.DescribeShared(result),
            .. result.StageReports.SelectMany(stage => stage.Sections)
                .Select(section => section with { Items = [.. section.Items.Select(MakePortable)] }),
            .. SummarySections.ListChanges(result, isBrief: true).Select(ReportSection.Of),
            new("untested", "Not tested", [.. gaps.Where(gap => !gap.IsWaived).Select(Describe)])
            {
                Lead = GapText.Remedy(Campaign, gaps),
            },
            new("waived", $"Not tested, as allowed ({waived.Length})", waived) { IsFolded = true },
            LoadSection.Describe(result),
            LoadSection.DescribeShares(result),
            PromiseSections.Unchecked with { IsFolded = true },
            .. SummarySections.ListUnattempted(result).Select(ReportSection.Of),
            .. SummarySections.ListNotes(result).Select(list => ReportSection.Of(list) with { IsFolded = true }),
        ];
        return sections.FindAll(section => !section.IsEmpty)
            .ConvertAll(section => IsAboutRelease ? section : section with { IsFolded = true });
    }

    private IEnumerable<(string Label, string Value)> ListFacts()
    {
        foreach (var fact in Campaign.Tested.Facts)
            yield return fact;
        var options = Campaign.Runs.Select(run => run.Plan.Settings.Tuning)
            .Select(node => node.ExtraVariables.Select(pair => MaskedVariables.Format($"{pair.Key}={pair.Value}"))
                .Concat(node.ExtraArguments))
            .ToList();
        var shared = options.FirstOrDefault([]).Where(option => options.TrueForAll(run => run.Contains(option)));
        if (string.Join(' ', shared) is { Length: > 0 } text)
            yield return ("Node options", ShortText.Of(text));
        if (!Campaign.LaterLists.IsEmpty)
            yield return ("Newer list", $"{string.Join(", ", Campaign.LaterLists)}, applied to the promises only");
        if (Campaign.RequiredPromises.Length is > MaxRequired and var count)
            yield return ("Required", CampaignHeadline.Plural(count, "promise"));
        else if (Promises.RemoveAll(row => !Campaign.RequiredPromises.Contains(row.Promise.Id)) is [_, ..] required)
            yield return ("Required", string.Join(' ', required.Select(row => row.Promise.Text)));
    }

    /// <summary>Says what to download if a merge's next command reads a run that the reader lacks.</summary>
    private Advice? NameDownload(Advice? next, Func<string, bool> isMissing)
    {
        var needed = result.Outcomes.FirstOrDefault(run => run is { Shard: not null, Entry.Folder: { } path }
            && next?.Command?.Contains(ShellWords.Quote(path), StringComparison.Ordinal) == true && isMissing(path));
        return needed is null ? next : new(
            $"{next!.Text.TrimEnd(':', '.')}, once you have downloaded and unpacked the store of shard {needed.Shard}:",
            PortableCommand.Format(next.Command!, Environment.CurrentDirectory));
    }

    /// <summary>Checks whether a run is outside the store that holds the page.</summary>
    private bool IsElsewhere(string run) => folder is null || !Directory.Exists(run)
        || Path.GetFullPath("../..", run) != Path.GetFullPath("../..", folder);

    private ReportItem MakePortable(ReportItem item) => item with
    {
        Command = item.Command is null ? null : PortableCommand.Format(item.Command, Environment.CurrentDirectory),
        Files = item.Files is null ? null : FormatFolder(item.Files),
        RunLink = folder is null ? null : RunLinks.Find(item.Files, folder),
        Notes =
        [
            .. item.Notes.Select(note => note.Split(' ')[0] is "list:" or "requests:"
                ? PortableCommand.Format(note, Environment.CurrentDirectory)
                : note),
        ],
        Symptoms = [.. item.Symptoms.Select(MakePortable)],
    };

    /// <summary>Returns null for a folder that a merge found outside the checkout, since the reader lacks it.</summary>
    private string? FormatFolder(string path) =>
        PortableCommand.FormatPath(path, Environment.CurrentDirectory) is var shown
        && (result.Sources.IsEmpty || !Path.IsPathRooted(shown))
            ? shown
            : null;

    private static ReportItem Describe(CampaignGap gap) => new(
        UntestedSection.Word(gap.Item.Reason),
        $"{gap.Item.Name}: {ShortText.Of(gap.Item.Why)}",
        gap.IsWaived ? Tone.Plain : Tone.Warning);
}
