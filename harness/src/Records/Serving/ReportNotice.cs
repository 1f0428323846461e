using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>Says that this release has not written the reports of a run or campaign, and how to renew them.</summary>
/// <param name="Command">Null if the folder lacks what it takes to write them again.</param>
internal sealed record ReportNotice(string Text, string? Command)
{
    /// <summary>The number of characters at the start of a page that hold its <see cref="PageGenerator"/>.</summary>
    private const int HeadLength = 1000;

    /// <summary>Returns null if the reports are current.</summary>
    /// <param name="root">The folder of a run or campaign.</param>
    public static ReportNotice? Find(string root)
    {
        var run = new RunFolder(root);
        var head = ReadHead(run.Report);
        if (head.Contains(PageGenerator.Tag, StringComparison.Ordinal))
            return null;
        var writer = head.Contains(PageGenerator.Start, StringComparison.Ordinal) ? "Another" : "An earlier";
        var text = $"{writer} release of the suite wrote these results, so their advice may be out of date.";
        if (File.Exists(run.Plan))
        {
            return new(
                head is "" ? "This run has no report from this release. To write one:" : $"{text} To renew them:",
                ReplayCommand.Judge(root, run.ReadSubject()));
        }

        var merge = ShellWords.Join([OwnCommand.Name, "merge", root, "--out", $"{root}-renewed"]);
        return File.Exists(new CampaignFolder(root, IsResumed: true).Order)
            ? new($"{text} To renew them:", merge)
            : new($"{text} To renew them, merge the shards again.", Command: null);
    }

    /// <summary>Puts the notice before the text of a summary.</summary>
    public string AddToText(string summary) => $"{Text} {Command}\n\n{summary}";

    /// <summary>Puts the notice at the top of a page; without a page, it becomes one.</summary>
    public string AddToPage(string? page)
    {
        const string Body = "<body>";
        page ??= $"<!doctype html><html lang=\"en\"><title>No report</title>{Body}";
        var at = page.IndexOf(Body, StringComparison.Ordinal);
        return page.Insert(at < 0 ? 0 : at + Body.Length, $"""
            <p role="note" style="margin: 8px 0; padding: 8px 20px; overflow-wrap: anywhere; color: #1c2127;
            background: #ffe9a8">{WebUtility.HtmlEncode(Text)}
            <code style="user-select: all">{WebUtility.HtmlEncode(Command)}</code></p>
            """);
    }

    private static string ReadHead(string page)
    {
        if (!File.Exists(page))
            return "";
        using var reader = new StreamReader(page);
        var head = new char[HeadLength];
        return new string(head, 0, reader.ReadBlock(head));
    }
}
