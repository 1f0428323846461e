using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

internal static class IssueReport
{
    public static string Format(KnownIssue issue, ReproFiles files)
    {
        var relatives = files.Issues.Where(one => one.Root == issue.Root && one.Id != issue.Id).Select(one => one.Id);
        var isShipped = IssueDescription.Find(issue.Link) is not null;
        string[] paragraphs =
        [
            $"# {Markdown.Text(issue.Summary is null ? issue.Id : $"{issue.Id}: {issue.Summary.TrimEnd('.')}")}",
            List(
                ("Harm", HarmOrder.DescribeHarms(issue)),
                ("It takes", HarmOrder.Describe(issue.Needs)),
                ("Trigger", Inline(issue.Trigger)),
                ("Expected", Markdown.Text(DescribeExpected(issue))),
                ("Effect", Inline(issue.Effect)),
                ("Shortest lives", string.Join("; ", issue.Lives.SelectMany(rule => rule.Shortest).Select(Markdown.Code))),
                ("Seen in", isShipped && !issue.IsFixed ? "commit 1b8cafce2" : null),
                ("Fixed in", Markdown.Text(issue.FixedIn)),
                ("Look at", string.Join(", ", issue.Source.Select(GoCheckout.Locate).Select(Markdown.Code))),
                ("Root", Markdown.Text(issue.Root)),
                ("With the same root", issue.Root is null ? null : Markdown.Text(string.Join(", ", relatives))),
                ("Signature", string.Join(", ", issue.Signature.Select(Markdown.Code))),
                ("To record its fix", issue.IsFixed
                    ? null
                    : Markdown.Code($"elastickv-jepsen known-issue --fixed {ShellWords.Quote(issue.Id)}")),
                ("Link", isShipped ? null : Markdown.Text(issue.Link))),
            "## Steps to reproduce",
            .. DescribeSteps(issue, files),
            .. DescribeProof(issue),
        ];
        return string.Join("\n\n", paragraphs);
    }

    private static string List(params (string Name, string? Value)[] facts) => string.Join(
        '\n', facts.Where(fact => fact.Value is { Length: > 0 }).Select(fact => $"- {fact.Name}: {fact.Value}"));

    /// <summary>Escapes text for Markdown, preserving backtick code spans.</summary>
    private static string Inline(string? text) => string.Concat((text ?? "")
        .Replace("``", "", StringComparison.Ordinal)
        .Split('`')
        .Select((part, at) => at % 2 == 1 && part.Length > 0 ? Markdown.Code(part) : Markdown.Text(part)));

    private static string? DescribeExpected(KnownIssue issue) =>
        PromiseCatalogue.All.FirstOrDefault(promise => promise.Id == issue.Breaks.FirstOrDefault())?.Text
        ?? issue.Signature.Select(MechanismCatalogue.NameIn).Select(name => name == Cause.NodeDown
            ? "the node keeps running"
            : KindCatalogue.All.FirstOrDefault(kind => kind.Mechanism?.Name == name)?.Mechanism?.Expected)
            .FirstOrDefault();

    private static IEnumerable<string> DescribeSteps(KnownIssue issue, ReproFiles files)
    {
        if (!issue.CanBeReproduced)
        {
            yield return Markdown.Text(issue.Reproduction?.ByHand ?? "The suite has no command for this bug.");
            yield break;
        }

        var command = $"elastickv-jepsen repro {ShellWords.Quote(issue.Id)} --node-binary ./elastickv";
        yield return Markdown.Block([command], "sh");
        if (issue.HasShortestLives)
            yield return "It starts with the shortest lives, and ends there if one shows the bug.";
        if (files.FindRequests(issue) is { } file)
        {
            yield return $"It sends these requests to {DescribeTarget(file)}"
                + (file.Groups > 1 ? $" with {file.Groups} Raft groups" : "")
                + (file.TakesSnapshots ? $", with a snapshot every {file.SnapshotCount} entries" : "")
                + string.Concat(file.NodeArguments.Select(argument => $", {Markdown.Code(argument)}"))
                + string.Concat(file.Settings.Select(setting => $", with the setting {Markdown.Code(setting)}"))
                + (file.Rows.Exists(row => row.Sides.Count > 1) ? ". Those joined by `||` are sent at once." : ".");
            yield return Markdown.Block(RequestRound.Shorten([.. file.DrawRound(1).SelectMany(Describe)])
                .Select(line => RequestRow.Fill(line, Placeholders.ShownNamespace)));
        }
        else if (issue.ReproducedBy is { } name)
        {
            var summary = files.FindScenario(issue)?.Description
                ?? ScenarioCatalogue.All.FirstOrDefault(scenario => scenario.Name == name)?.Summary;
            yield return $"It runs the scenario {Markdown.Code(name)}. {Markdown.Text(summary)}".TrimEnd();
        }

        if (issue.Reproduction?.Seen is { } seen)
            yield return $"Seen on the real node: {Markdown.Text(seen)}.";
        else if (!issue.IsFixed)
            yield return "This reproduction has not yet shown the bug on the real node.";
    }

    private static string[] DescribeProof(KnownIssue issue) => !issue.CanBeReproduced ? [] :
    [
        "## Proof of a fix",
        "With `--against OLD_BUILD`, that command checks that only the old build shows the bug, and then runs a pull "
            + "request against it.",
    ];

    private static string DescribeTarget(RequestFile file) => (file.IsEncrypted ? "encrypted" : "unencrypted") switch
    {
        _ when file.IsAdmin => "the cluster that `START` describes",
        var state when file.Route == Route.Direct => $"one {state} node",
        var state => $"the last node of an {state} cluster whose first group n1 leads",
    };

    private static IEnumerable<string> Describe(RequestRow row)
    {
        yield return $"> {row.Text}";
        if (row.Right.Count > 0)
            yield return $"  expected: {row.Expected}";
        if (row.Wrong.Count > 0)
            yield return $"  actual:   {string.Join(" or ", row.Wrong)}";
    }
}
