using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Locates a known issue's reproduction file, next to its list or among the shipped files.</summary>
internal sealed class ReproFiles(KnownIssueChoice known)
{
    private readonly List<(string List, KnownIssue Issue)> _entries =
    [
        .. known.Sources.Zip(KnownIssueFile.ReadAll(known.Sources, path => known.Texts[path]))
            .SelectMany(pair => pair.Second, (pair, issue) => (List: pair.First, Issue: issue))
            .GroupBy(entry => entry.Issue.Id, (_, versions) => versions.Last(), StringComparer.Ordinal),
    ];

    /// <summary>All listed issues, including those marked as fixed.</summary>
    public List<KnownIssue> Issues => _entries.ConvertAll(entry => entry.Issue);

    /// <summary>Names the issue's main reproduction.</summary>
    public static string Name(KnownIssue issue) =>
        issue.ReproducedBy ?? (issue.HasShortestLives ? ShortestLives.Name : "nothing");

    /// <summary>Loads the issue's reproduction file, or returns null if it has none of this kind.</summary>
    public RequestFile? FindRequests(KnownIssue issue) =>
        issue.ReproducedBy is { } name && RequestFile.IsPath(name) ? RequestFile.Parse(Read(issue, name), name) : null;

    /// <inheritdoc cref="FindRequests"/>
    public ScenarioFile? FindScenario(KnownIssue issue) => issue.ReproducedBy is { } name && ScenarioFile.IsPath(name)
        ? ScenarioFile.Parse(Read(issue, name), name)
        : null;

    /// <summary>Returns the text of the issue's request or scenario file; null if it has none.</summary>
    public string? FindText(KnownIssue issue) =>
        issue.ReproducedBy is { } name && (RequestFile.IsPath(name) || ScenarioFile.IsPath(name))
            ? Read(issue, name)
            : null;

    /// <summary>Lists the lives that show a bug: its shortest ones, or else the one that its request file is.</summary>
    public IEnumerable<Life> ListLives(KnownIssue issue)
    {
        if (issue.HasShortestLives || issue.Lives.IsEmpty)
            return LifeBugs.ListShortest([issue]);
        var rows = FindRequests(issue)?.Rows.ConvertAll(row => row.Sides[0][0]) ?? [];
        return rows is [var first, ..] && AdminRow.BeginsLife(first) && rows.TrueForAll(AdminRow.IsObserved)
            ? [rows.Aggregate(default(Life), AdminRow.Continue)!]
            : [];
    }

    public string? FindScenarioName(KnownIssue issue) =>
        issue.ReproducedBy is { } name && !RequestFile.IsPath(name) ? FindScenario(issue)?.Name ?? name : null;

    /// <summary>Returns the default plan of the issue's scenario; null if it has none.</summary>
    public Plan? FindUsualPlan(KnownIssue issue) => FindScenario(issue)?.PlanOf(1, Overrides.None)
        ?? ScenarioCatalogue.All.FirstOrDefault(one => one.Name == issue.ReproducedBy)
            ?.PlanOf(1, ScenarioSetup.Usual);

    /// <summary>Estimates the duration of an issue's reproduction on a build without the bug.</summary>
    public TimeSpan Estimate(KnownIssue issue) => FindUsualPlan(issue) is { } plan
        ? CampaignTimes.Usual(plan) * (issue.Reproduction?.Runs ?? 1)
        : TimeSpan.FromSeconds(issue.CanBeReproduced ? 10 : 0);

    /// <summary>Returns the signatures of all other open bugs, or null if the issue is unlisted.</summary>
    public HashSet<string>? FindOtherBugs(KnownIssue issue) => known.Listed.Any(one => one.Id == issue.Id)
        ? known.Issues.Where(one => one.Id != issue.Id).SelectMany(one => one.Signature)
            .ToHashSet(StringComparer.Ordinal)
        : null;

    /// <summary>
    /// Validates the reproduction files up front, so a bad one cannot abort a long command, and returns their warnings.
    /// </summary>
    public List<string> Check(List<KnownIssue> issues)
    {
        issues.ForEach(issue => FindScenario(issue));
        return [.. issues.SelectMany(issue => FindRequests(issue)?.Warnings ?? [])];
    }

    /// <summary>
    /// Plans the issue's scenario, with workarounds for all other bugs except those listed in <c>issue.Despite</c>.
    /// </summary>
    /// <exception cref="PlanException">There is no such scenario, or it does not fit the setup.</exception>
    public Plan CreatePlan(KnownIssue issue, RunSubject node, Overrides setup, ulong seed)
    {
        var others = known.Confirmed.RemoveAll(other => other.Id == issue.Id || issue.Despite.Contains(other.Id));
        setup = setup.Avoiding(KnownCauses.Avoidances(others, node, scenario: null));
        return FindScenario(issue)?.PlanOf(seed, setup) ?? PlanBuiltIn(issue.ReproducedBy!, seed, setup);
    }

    /// <inheritdoc cref="CreatePlan" path="/exception"/>
    public static Plan PlanBuiltIn(string name, ulong seed, Overrides setup) =>
        ScenarioCatalogue.All.FirstOrDefault(one => one.Name == name)
            ?.PlanOf(seed, setup.ApplyTo(ScenarioSetup.Usual))
        ?? throw new PlanException($"the scenario {name} is not built in: name its file in \"reproduction\".");

    private string Read(KnownIssue issue, string name)
    {
        var list = _entries.Find(entry => entry.Issue.Id == issue.Id).List;
        var path = Path.Combine(Path.GetDirectoryName(list) ?? "", name);
        if (list != KnownIssueFile.Shipped && File.Exists(path))
            return ConfigFile.ReadText(path);
        using var shipped = new StreamReader(
            typeof(KnownIssue).Assembly.GetManifestResourceStream($"reproductions/{name}")
            ?? throw new BadInputException($"the file {path} does not exist: create it, or correct its name."));
        return shipped.ReadToEnd();
    }
}
