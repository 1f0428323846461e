using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>Lists a store's runs, newest first. Caches each entry until its verdict or folder changes.</summary>
internal sealed class RunCards(RunStore store)
{
    private readonly ConcurrentDictionary<string, ((DateTime, DateTime) Judged, RunCard Card)> _known = new(StringComparer.Ordinal);

    public ImmutableArray<RunCard> Read() => [.. store.Runs.AsParallel().Select(Card).OrderByDescending(card => card.Started).ThenBy(card => card.Id, StringComparer.Ordinal)];

    /// <summary>Reads a run's outcome, or returns null if its verdict is missing or unreadable.</summary>
    /// <param name="issues">The entries that supply the titles of known causes.</param>
    public static PageOutcome? ReadOutcome(RunFolder run, ImmutableArray<KnownIssue> issues)
    {
        try
        {
            using var file = File.OpenRead(run.Verdict);
            var verdict = VerdictFile.Read(file, run.Verdict);
            var findings = new Lazy<ListedFindings>(() => new ListedFindings(verdict));
            var overview = new RunOverview(verdict, StoredOutcome.Decide(run, verdict));
            return new PageOutcome(overview, cause => PageCause.Of(cause, findings.Value, issues));
        }
        catch (Exception e)
            when (e is MalformedInputException or StoreException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private RunCard Card(RunFolder run)
    {
        // 1601 for a file that is not there. A comparison with a base build changes the folder.
        var judged = (File.GetLastWriteTimeUtc(run.Verdict), Directory.GetLastWriteTimeUtc(run.Root));
        if (_known.TryGetValue(run.Root, out var known) && known.Judged == judged)
            return known.Card;
        var card = Read(run);
        _known[run.Root] = (judged, card);
        return card;
    }

    private static RunCard Read(RunFolder run)
    {
        var plan = TopLevelJson.Read(run.Plan, "seed", "settings", "scenario", "steps");
        var verdict = TopLevelJson.Read(run.Verdict, "verdict", "causes");
        var settings = plan.GetValueOrDefault("settings");
        ImmutableArray<CardCause> causes = [.. Items(verdict.GetValueOrDefault("causes")).Select(Cause)];

        // Only these can make the outcome differ from the verdict, and it takes the whole file to tell.
        var mayPass = causes.Any(cause => cause.KnownIssue is not null) || ComparisonFile.Exists(run);
        var subject = RunSubject.In(run.ReadFirstEvents());
        return new RunCard
        {
            Id = run.Label,
            Started = run.Started,
            Verdict = Text(verdict.GetValueOrDefault("verdict")),
            Seed = Text(plan.GetValueOrDefault("seed")),
            Workload = Text(Member(settings, "workload")),
            Scenario = Text(Member(plan.GetValueOrDefault("scenario"), "name")),
            Defect = Text(Member(settings, "defect")),
            Nodes = Member(settings, "nodes") is { ValueKind: JsonValueKind.Number } nodes && nodes.TryGetInt32(out var count) ? count : null,
            Causes = causes,
            Build = subject is null ? null : Provenance.Name(subject),
            Commit = subject?.Commit,
            Digest = subject?.Digest,
            Faults =
            [
                .. Items(plan.GetValueOrDefault("steps")).Select(step => Text(Member(Member(step, "fault"), "kind")))
                    .OfType<string>().Distinct(StringComparer.Ordinal),
            ],
            Outcome = mayPass ? ReadOutcome(run, [])?.Verdict : null,
        };
    }

    private static CardCause Cause(JsonElement cause)
    {
        var issue = Text(Member(cause, "known")) is { } known ? IssueReference.Parse(known).Id : null;
        var outline = new CauseOutline(Text(Member(cause, "mechanism")) ?? "", Text(Member(cause, "what")) ?? "", 0)
        {
            Signature = Text(Member(cause, "signature")),
            Issue = issue ?? Text(Member(Items(Member(cause, "unfixed")).FirstOrDefault(), "id")),
            Step = Text(Member(Member(cause, "first"), "diagnosis")),
        };
        return new(outline.Mechanism, outline.What, [.. Items(Member(cause, "nodes")).Select(node => Text(node) ?? "")])
        {
            Signature = outline.Signature,
            Identity = outline.Identity.Key,
            KnownIssue = Items(Member(cause, "not-accepted")).Length == 0 ? issue : null,
        };
    }

    private static JsonElement Member(JsonElement element, string name) => element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var member) ? member : default;

    private static JsonElement[] Items(JsonElement element) => element.ValueKind == JsonValueKind.Array ? [.. element.EnumerateArray()] : [];

    /// <summary>Returns a JSON string's value or a number's raw text; otherwise null.</summary>
    private static string? Text(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.String => element.GetString(),
        JsonValueKind.Number => element.GetRawText(),
        _ => null,
    };
}
