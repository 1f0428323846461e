using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>Finds the file that an entry names: beside its list, or else among those of the shipped list.</summary>
internal sealed class ReproFiles(KnownIssueChoice known)
{
    private readonly List<(string List, KnownIssue Issue)> _entries =
    [
        .. known.Sources.Zip(KnownIssueFile.ReadAll(known.Sources, path => known.Texts[path]))
            .SelectMany(pair => pair.Second, (pair, issue) => (List: pair.First, Issue: issue))
            .GroupBy(entry => entry.Issue.Id, (_, versions) => versions.Last(), StringComparer.Ordinal),
    ];

    /// <summary>Every entry of the lists, the dropped ones too.</summary>
    public List<KnownIssue> Issues => _entries.ConvertAll(entry => entry.Issue);

    /// <summary>Null if it is reproduced in another way.</summary>
    public RequestFile? FindRequests(KnownIssue issue) =>
        issue.ReproducedBy is { } name && RequestFile.IsPath(name) ? RequestFile.Parse(Read(issue, name), name) : null;

    /// <inheritdoc cref="FindRequests"/>
    public ScenarioFile? FindScenario(KnownIssue issue) => issue.ReproducedBy is { } name && ScenarioFile.IsPath(name)
        ? ScenarioFile.Parse(Read(issue, name), name)
        : null;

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
