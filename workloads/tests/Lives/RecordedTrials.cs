using System.IO.Compression;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Reads trials of the real elastickv, so that a test can edit them and have them decided.</summary>
internal static class RecordedTrials
{
    public static LifeBugs Shipped => new(KnownIssueFile.ShippedIssues, []);

    /// <param name="name">One of <see cref="RecordedChanges"/>.</param>
    public static List<LifeTrial> Read(string name) => Parse(RecordedChanges.ListLines(name));

    /// <summary>Of four comparisons of equal builds, the lives that differed, and their beginnings.</summary>
    public static List<List<LifeTrial>> ReadEqual()
    {
        using var packed = typeof(RecordedTrials).Assembly.GetManifestResourceStream("equal-d9a031d.jsonl.gz")!;
        using var text = new StreamReader(new GZipStream(packed, CompressionMode.Decompress));
        return [.. $"\n{text.ReadToEnd()}".Split("\n# ").Skip(1).Select(part => Parse(part.Split('\n').Skip(1)))];
    }

    /// <summary>Decides trials as <c>judge</c> does, without its doubt about a small sample.</summary>
    public static TwinReport Judge(IEnumerable<LifeTrial> trials, LifeBugs bugs, string approved = "")
    {
        var lines = new ApprovedChanges("file", approved).Lines;
        var empty = new TwinReport("base", "candidate", 1) { Protocols = [new("lives", 1, 1, 1, [])] };
        var findings = new LifeFindings(bugs, lines);
        foreach (var trial in trials)
            findings.Add(trial);
        var report = new LifeReport(findings, empty, lines).AddTo(empty);
        return report with
        {
            Doubts = report.Doubts.RemoveAll(doubt => doubt.Contains("over a quarter", StringComparison.Ordinal)),
        };
    }

    public static LifeOutcome Copy(LifeOutcome outcome, string? without = null) => LifeOutcome.Fields
        .Where(field => field != without)
        .Aggregate(
            new LifeOutcome { HasCrashed = outcome.HasCrashed, Errors = outcome.Errors },
            (copy, field) => copy.Add(field, outcome[field]));

    private static List<LifeTrial> Parse(IEnumerable<string> lines) =>
    [
        .. from line in lines.Select(text => JsonNode.Parse(text)!)
           where line["life"] is not null
           let kind = Enum.Parse<TrialKind>($"{line["kind"]}", ignoreCase: true)
           where kind != TrialKind.Example
           select new LifeTrial(Life.Parse($"{line["life"]}"), Load(line["base"]), Load(line["candidate"])!, kind),
    ];

    private static LifeOutcome? Load(JsonNode? side) => side?["seen"]!["facts"]!.AsObject().Aggregate(
        new LifeOutcome
        {
            HasCrashed = side["has-crashed"]!.GetValue<bool>(),
            Errors =
                [.. side["exits"]!.AsArray().Select(one => new NodeError($"{one!["text"]}", $"{one["signature"]}"))],
        },
        (outcome, field) => outcome.Add(field.Key, field.Value!.AsArray().Select(fact => $"{fact}")));
}
