using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

[TestFixture]
internal sealed class KnownIssuesExampleTests
{
    [Test]
    public void The_example_can_be_read_and_names_scenarios_that_there_are() =>
        Assert.That(KnownIssueFile.Read(Example()).Select(issue => issue.Scenario), Is.Not.Empty.And.SubsetOf(ScenarioCatalogue.All.Select(scenario => scenario.Name)));

    [Test]
    public void The_example_and_the_shipped_list_name_only_what_there_is() => Assert.That(
        () => KnownIssueValidator.CheckNames(
            [.. KnownIssueFile.Read(Example()), .. KnownIssueFile.ReadShipped()],
            "lists",
            [.. ScenarioCatalogue.All.Select(scenario => scenario.Name)],
            FaultCatalogue.All),
        Throws.Nothing);

    [Test]
    public void Every_shipped_bug_has_a_scenario_and_every_issue_signatures_of_its_own()
    {
        var issues = KnownIssueFile.ReadShipped();
        var bugs = issues.RemoveAll(issue => issue.Id.StartsWith("C-", StringComparison.Ordinal));

        Assert.That(bugs.Select(bug => bug.Id), Is.EqualTo(Enumerable.Range(1, 23).Select(number => $"U-{number:00}")));
        Assert.That(bugs.Where(bug => bug.Scenario is null), Is.Empty);
        Assert.That(issues.Where(issue => issue.Signature.IsEmpty), Is.Empty);
        Assert.That(issues.SelectMany(issue => issue.Signature), Is.Unique);
    }

    [Test]
    public void No_shipped_issue_is_accepted_by_its_symptom() =>
        Assert.That(KnownIssueFile.ReadShipped().Where(issue => issue.Explanations.IsEmpty), Is.Empty);

    private static string Example([CallerFilePath] string thisFile = "") => Path.Combine(Path.GetDirectoryName(thisFile)!, "../../../../known-issues.example.json");
}
