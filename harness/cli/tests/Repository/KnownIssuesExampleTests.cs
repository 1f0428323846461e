using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Explanations;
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
    public void Every_bug_that_a_run_can_meet_is_shipped()
    {
        var bugs = KnownIssueFile.ReadShipped().RemoveAll(issue => issue.Id[0] != 'U');

        // No run decodes a snapshot, sends FLUSHLEGACY, or has a table whose name begins with another's.
        var numbers = Enumerable.Range(1, 83).Concat(Enumerable.Range(90, 5)).Except([28, 29, 31, 48, 60]);
        string[] atPoints = ["U-85", "U-86", "U-87", "U-88"];
        Assert.That(bugs.Select(bug => bug.Id), Is.SupersetOf(atPoints));
        bugs = bugs.RemoveAll(bug => atPoints.Contains(bug.Id));
        Assert.That(bugs.Select(bug => bug.Id), Is.EquivalentTo(numbers.Select(number => $"U-{number:00}")));
        Assert.That(
            bugs.Where(bug => bug.Scenario is null).Select(bug => bug.Id),
            Is.EquivalentTo(["U-43", "U-44", "U-46", "U-47", "U-49", "U-50", "U-51", "U-52", "U-53", "U-54",
                "U-59", "U-61", "U-62", "U-63", "U-64", "U-65", "U-69", "U-82", "U-83", "U-66", "U-67",
                .. Enumerable.Range(70, 12).Concat(Enumerable.Range(90, 5)).Select(id => $"U-{id}")]));
        Assert.That(
            bugs.Where(bug => bug is { Signature.IsEmpty: true, Quarantine: null, Explanations.IsEmpty: false }),
            Is.Empty);
    }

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
