using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

[TestFixture]
internal sealed class KnownIssuesExampleTests
{
    [Test]
    public void The_example_parses_and_names_only_existing_scenarios() =>
        Assert.That(KnownIssueFile.Read(Example()).Select(issue => issue.Scenario), Is.Not.Empty.And.SubsetOf(ScenarioCatalogue.All.Select(scenario => scenario.Name)));

    [Test]
    public void The_example_and_the_shipped_list_use_only_existing_names() => Assert.That(
        () => KnownIssueValidator.CheckNames(
            [.. KnownIssueFile.Read(Example()), .. KnownIssueFile.ShippedIssues],
            "lists",
            [.. ScenarioCatalogue.All.Select(scenario => scenario.Name)],
            FaultCatalogue.All),
        Throws.Nothing);

    [Test]
    public void Every_bug_is_shipped()
    {
        var bugs = KnownIssueFile.ShippedIssues.RemoveAll(issue => issue.Id[0] != 'U');

        var numbers = Enumerable.Range(1, 100).Except([60, 84, 89]);
        Assert.That(bugs.Select(bug => bug.Id), Is.SupersetOf(numbers.Select(number => $"U-{number:00}")));
        Assert.That(bugs.Where(bug => bug.Harms.IsEmpty || bug.Needs is null || bug.Source.IsEmpty), Is.Empty);
        Assert.That(bugs.SelectMany(bug => bug.Source), Is.All.Match(@"^[\w/]+\.go [\w.]+$"));
    }

    [Test]
    public void A_fixed_bug_excuses_and_avoids_nothing() => Assert.That(
        KnownIssueFile.ShippedIssues.Where(issue => issue.IsFixed),
        Is.Not.Empty.And.All.Matches<KnownIssue>(issue => issue is
        {
            Avoid: null, Try: null, Explanations: [], Breaks: [], Despite: [], Corrects: [],
        }));

    [Test]
    public void No_shipped_issue_is_accepted_by_its_symptom() =>
        Assert.That(KnownIssueFile.ReadShipped().Where(issue => issue.MatchesBySymptom), Is.Empty);

    [Test]
    public void No_shipped_issue_depends_on_the_wording_of_a_finding()
    {
        var issues = KnownIssueFile.ReadShipped();
        var patterns = issues.SelectMany(issue => issue.Explanations).OfType<FindingsExplanation>()
            .Select(explanation => explanation.Message)
            .Concat(issues.Select(issue => issue.Message ?? issue.After));

        Assert.That(patterns, Is.Not.Empty.And.All.Null);
    }

    private static string Example([CallerFilePath] string thisFile = "") => Path.Combine(Path.GetDirectoryName(thisFile)!, "../../../../known-issues.example.json");
}
