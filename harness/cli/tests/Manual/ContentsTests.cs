using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

/// <summary>The manual stays short where a newcomer reads it, and every subject can be found.</summary>
[TestFixture]
internal sealed class ContentsTests
{
    private const string Contents = "docs/README.md";

    [Test]
    public void The_readme_has_at_most_15_links_into_the_manual() => Assert.That(
        ManualPage.Read("README.md").Links.Select(link => link.File).Where(ManualPage.Names.Contains).ToList(),
        Has.Count.AtMost(15).And.Contains(Contents));

    [Test]
    public void The_contents_link_to_every_page() => Assert.That(
        ManualPage.Read(Contents).Links.Select(link => link.File).Append(Contents),
        Is.SupersetOf(ManualPage.Names.Where(name => name.StartsWith("docs/", StringComparison.Ordinal))));

    [Test]
    public void The_pages_of_the_first_five_tasks_have_at_most_6000_words()
    {
        var pages = new ManualPage(Contents, Read(Contents).Split("\n6. ")[0]).Links.Select(link => link.File);

        Assert.That(pages.Distinct().Sum(CountWords), Is.InRange(1, 6000));
    }

    [Test]
    public void The_way_from_a_red_check_to_green_has_at_most_2000_words() => Assert.That(
        CountWords("docs/failures.md") + CountWords("docs/approve.md") + CountWords("docs/known-issues.md"),
        Is.AtMost(2000));

    [Test]
    public void The_manual_prints_the_table_of_exit_codes(
        [Values(Severity.Grave, Severity.Outage, Severity.WrongAnswer)] Severity severity,
        [Values(ComparedWith.Base, ComparedWith.LastGood)] ComparedWith other)
    {
        Ruling[] columns = [Ruling.Worse, Ruling.Alike, Ruling.Once, Ruling.Undecided];
        var name = severity == Severity.WrongAnswer ? "wrong reply" : $"{severity}".ToLowerInvariant();
        var build = other == ComparedWith.Base ? "the base" : "the last good build";

        Assert.That(Read("docs/verdicts.md"), Does.Contain($"| {name} | {build} | {FormatCodes(other)} |\n"));
        Assert.That(FormatCodes(ComparedWith.None), Is.EqualTo("1 | 1 | 1 | 2"), "as the sentence below it says");

        string FormatCodes(ComparedWith compared) =>
            string.Join(" | ", columns.Select(ruling => ExitCode.Of(ExitTable.Decide(ruling, severity, compared))));
    }

    /// <summary>Released messages, stored verdicts and copied files name these pages, so they cannot move.</summary>
    [TestCase("ci.md", "(reference/workflows.md)")]
    [TestCase("faults.md", "partition-leader")]
    [TestCase("findings.md", "\"u-01\"")]
    [TestCase("install.md", "docker run")]
    [TestCase("install.md", "tarball")]
    [TestCase("known-issues.md", "\"explains\"")]
    [TestCase("lives.md", "| step |")]
    [TestCase("new-formats.md", "## The lines")]
    [TestCase("nodes.md", "## Optional settings")]
    [TestCase("promises.md", "## The promises")]
    [TestCase("reference/explanations.md", "\"when\"")]
    [TestCase("regressions.md", "SIGTERM")]
    [TestCase("request-tables.md", "## Races")]
    [TestCase("requests.md", "## Placeholders")]
    [TestCase("scenario-files.md", "\"steps\"")]
    [TestCase("scenarios.md", "rollout-quiet")]
    [TestCase("twins.md", "(request-tables.md)")]
    [TestCase("workarounds.md", "## Workarounds")]
    public void A_page_that_a_release_names_still_has_its_subject(string page, string subject) =>
        Assert.That(Read($"docs/{page}"), Does.Contain(subject));

    private static int CountWords(string page) =>
        Read(page).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Length;

    private static string Read(string page) => File.ReadAllText(Path.Combine(Checkout.Root, page));
}
