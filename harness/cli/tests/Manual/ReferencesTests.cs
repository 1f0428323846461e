using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

/// <summary>Whatever the manual or the source refers to can be looked up.</summary>
[TestFixture]
internal sealed partial class ReferencesTests
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.Multiline;

    /// <summary>These files quote elastickv's messages, which cite its own design document.</summary>
    private static readonly string[] Quoting = ["UpstreamErrorText.cs", "ErrorTexts.cs"];

    private static readonly string[] SourceFolders =
    [
        "checker/src", "harness/src", "harness/cli/src", "workloads/src", "nemesis/src", "docker/node/src", "docker/proto",
        "docker/testcontainers/src",
    ];

    private static readonly HashSet<string> Defined =
    [
        .. Definition().Matches(Read("docs/encryption.md") + Read("docs/findings.md"))
            .Select(match => match.Groups["id"].Value),
        .. ManualPage.Names,
    ];

    [Test]
    public void Every_cited_section_defect_hazard_bug_and_page_exists()
    {
        var sources = SourceFolders
            .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Checkout.Root, folder), "*", SearchOption.AllDirectories))
            .Select(file => Path.GetRelativePath(Checkout.Root, file))
            .Where(file => Path.GetExtension(file) is ".cs" or ".js" or ".json" or ".proto")
            .Where(file => !file.Split('/').Any(part => part is "bin" or "obj" || Quoting.Contains(part, StringComparer.Ordinal)));

        var unresolved = sources.Concat(ManualPage.Names)
            .SelectMany(file => FindUnresolved(Read(file)).Select(id => $"{file}: {id}"));

        Assert.That(unresolved, Is.Empty);
    }

    [Test]
    public void A_citation_of_something_that_does_not_exist_is_found() => Assert.That(
        FindUnresolved("spec §2.4, §2.9, §16. D-38, D-39, H-13, U-01, U-999, docs/none.md, Raft dissertation §3.10"),
        Is.EqualTo(["2.9", "16", "D-39", "H-13", "U-999", "docs/none.md"]));

    [TestCaseSource(typeof(ManualPage), nameof(ManualPage.Names))]
    public void Every_link_of_a_page_resolves(string page) =>
        Assert.That(FindBrokenLinks(ManualPage.Read(page)), Is.Empty);

    [Test]
    public void A_link_to_a_missing_file_or_heading_is_found() => Assert.That(
        FindBrokenLinks(new ManualPage("docs/page.md", "[a](none.md) [b](encryption.md#none) [c](encryption.md#1-keys)")),
        Is.EqualTo([("docs/none.md", ""), ("docs/encryption.md", "none")]));

    private static string Read(string file) => File.ReadAllText(Path.Combine(Checkout.Root, file));

    private static IEnumerable<string> FindUnresolved(string text) =>
        Citation().Matches(text).Select(match => match.Groups["id"].Value).Where(id => !Defined.Contains(id));

    private static IEnumerable<(string File, string Anchor)> FindBrokenLinks(ManualPage page) => page.Links.Where(link =>
        !Path.Exists(Path.Combine(Checkout.Root, link.File))
        || (link.Anchor.Length > 0 && !ManualPage.Read(link.File).Anchors.Contains(link.Anchor, StringComparer.Ordinal)));

    [GeneratedRegex(@"^#+ (?<id>\d+(\.\d+)?) |^\| (?<id>[DHU]-\d+) [|<]", Options, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Definition();

    /// <summary>A section with three numbers, or after the name of another document, is not one of the specification.</summary>
    [GeneratedRegex(
        @"§(?<!(Raft|dissertation|Ongaro 2014,|file format) §)(?<id>\d+(\.\d+)?)(?!\.?\d)"
            + @"|\b(?<id>[DHU]-\d+)\b|(?<![\w/])(?<id>docs/[a-z/-]+\.md)",
        Options,
        matchTimeoutMilliseconds: 5000)]
    private static partial Regex Citation();
}
