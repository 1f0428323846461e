using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>A fixed bug keeps its entry in the shipped list and its reproduction, and leaves no other source.</summary>
internal sealed partial class FixedBugNamesTests
{
    private const string List = "harness/src/Records/KnownIssues/";

    private static readonly string[] Sources =
    [
        "checker/src", "harness/src", "harness/cli/src", "workloads/src", "nemesis/src", "docker/node/src",
        "docker/testcontainers/src", ".ci",
    ];

    [Test]
    public void No_source_outside_the_list_and_its_reproductions_names_a_fixed_bug()
    {
        var isFixed = KnownIssueFile.ShippedIssues.Where(issue => issue.IsFixed).Select(issue => issue.Id)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var mentions = Sources
            .Select(folder => Path.Combine(Checkout.Root, folder))
            .SelectMany(folder => Directory.GetFiles(folder, "*", SearchOption.AllDirectories))
            .Select(path => Path.GetRelativePath(Checkout.Root, path))
            .Where(IsSource)
            .Append("Makefile")
            .SelectMany(
                path => BugId().Matches(File.ReadAllText(Path.Combine(Checkout.Root, path))),
                (path, id) => (Path: path, Id: id.Value))
            .ToList();

        Assert.That(isFixed, Is.Not.Empty);
        Assert.That(mentions, Is.Not.Empty, "open bugs are named");
        Assert.That(mentions.Where(mention => isFixed.Contains(mention.Id)).Distinct(), Is.Empty);
    }

    private static bool IsSource(string path) => path != $"{List}elastickv.json"
        && !path.StartsWith($"{List}Reproductions/", StringComparison.Ordinal)
        && !path.Split('/').Any(folder => folder is "bin" or "obj" or "node_modules");

    [GeneratedRegex(@"\b[UuC]-[0-9]+\b", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex BugId();
}
