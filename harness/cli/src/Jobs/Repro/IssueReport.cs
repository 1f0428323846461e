using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions.Shell;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

internal static class IssueReport
{
    /// <param name="commit">The commit of the checkout in which the functions are looked up; null if unknown.</param>
    public static string Format(KnownIssue issue, ReproFiles files, string? commit = null)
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
                ("Seen in", isShipped && !issue.IsFixed ? "commit 1b8cafce2" : null),
                ("Fixed in", Markdown.Text(issue.FixedIn)),
                ("Look at", string.Join(", ", issue.Source.Select(GoCheckout.Locate).Select(Markdown.Code))),
                ("Lines of", commit is null || issue.Source.IsEmpty ? null : $"commit {Markdown.Text(commit)}"),
                ("Root", Markdown.Text(issue.Root)),
                ("With the same root", issue.Root is null ? null : Markdown.Text(string.Join(", ", relatives))),
                ("Signature", string.Join(", ", issue.Signature.Select(Markdown.Code))),
                ("Link", isShipped ? null : Markdown.Text(issue.Link))),
            "## Steps to reproduce",
            .. DescribeSteps(issue, files),
            .. DescribeSuite(issue),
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

        var file = files.FindRequests(issue);
        var life = LifeBugs.ListShortest([issue]).FirstOrDefault();
        var script = file is not null ? ShellRows.Write(file) : life is not null ? ShellRows.Write(life) : null;
        foreach (var paragraph in script is null ? [] : ScriptChapter.Format(script))
            yield return paragraph;
        if (script is null && issue.ReproducedBy is { } name)
        {
            var summary = files.FindScenario(issue)?.Description
                ?? ScenarioCatalogue.All.FirstOrDefault(scenario => scenario.Name == name)?.Summary;
            yield return "No plain commands show this bug, because it takes timed faults or many clients. The suite "
                + $"runs the scenario {Markdown.Code(name)}. {Markdown.Text(summary)}".TrimEnd();
        }

        if (file is { Rounds: > 1 } && (file.IsAdmin || file.Rows.Exists(row => row.Sides.Count > 1)))
            yield return $"Timing matters, so the suite takes these steps up to {file.Rounds} times.";
    }

    private static string[] DescribeSuite(KnownIssue issue)
    {
        var id = ShellWords.Quote(issue.Id);
        string[] commands =
        [
            $"elastickv-jepsen repro {id} --node-binary ./elastickv # show the bug",
            $"elastickv-jepsen repro {id} --node-binary ./elastickv --against OLD_BUILD # prove a fix",
        ];
        string[] record = issue.IsFixed ? [] : [$"elastickv-jepsen known-issue --fixed {id} # record the fix"];
        string[] seen = issue.Reproduction?.Seen is { } times
            ? [$"Seen on the real node: {Markdown.Text(times)}."]
            : issue.IsFixed || !issue.CanBeReproduced ? [] : ["The suite has not yet shown the bug on the real node."];
        string[] all = [.. issue.CanBeReproduced ? commands : [], .. record];
        return all is [] ? [] : ["## With the suite", Markdown.Block(all, "sh"), .. seen];
    }
}
