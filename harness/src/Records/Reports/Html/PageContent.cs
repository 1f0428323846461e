using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// The HTML report's data, other than operations, values and logs. Times are in seconds since the start of the run.
/// </summary>
internal sealed record PageContent
{
    private const int MostEvents = 20_000;

    public static JsonSerializerOptions Json { get; } = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public required string Verdict { get; init; }

    /// <summary>The run's folder, as <c>NAME/TIME</c>.</summary>
    public required string Run { get; init; }

    /// <summary>The description of the tested build, shown beside the verdict.</summary>
    public string? Build { get; init; }

    public string? Warning { get; init; }

    /// <summary>The summary lines that describe the run's settings.</summary>
    public required IEnumerable<string> About { get; init; }

    public required IEnumerable<string[]> Replay { get; init; }

    /// <summary>The table of user data readable on a stolen disk.</summary>
    public IEnumerable<IEnumerable<string>> Readable { get; init; } = [];

    /// <summary>The table of failed and slow requests.</summary>
    public IEnumerable<IEnumerable<string>> Requests { get; init; } = [];

    /// <summary>The table of checked requests per workload.</summary>
    public IEnumerable<IEnumerable<string>> Shares { get; init; } = [];

    public required ImmutableArray<string> Nodes { get; init; }

    /// <summary>The number of operations embedded in the report's <c>calls</c> data block.</summary>
    public required int Calls { get; init; }

    /// <summary>The number of operations left out because of the size limit.</summary>
    public required int Omitted { get; init; }

    public required IEnumerable<string?> KeyNames { get; init; }

    public required IEnumerable<string?> FunctionNames { get; init; }

    public required IEnumerable<string?> NodeNames { get; init; }

    public required IEnumerable<string?> Errors { get; init; }

    public required IEnumerable<PageEvent> Events { get; init; }

    public required IEnumerable<NodeSpan> Spans { get; init; }

    public IEnumerable<RequestGap> Gaps { get; init; } = [];

    public IEnumerable<PageSeries> Resources { get; init; } = [];

    public required IEnumerable<DataKeyLife> DataKeys { get; init; }

    public required IEnumerable<PageChecker> Checkers { get; init; }

    /// <summary>The scenario's expectations and their results; empty for a random plan.</summary>
    public required IEnumerable<PageStatement> Expectations { get; init; }

    public required IEnumerable<PageStatement> NotTested { get; init; }

    public required IEnumerable<PageStatement> Workarounds { get; init; }

    public required PageOutcome Outcome { get; init; }

    public required IEnumerable<PageFinding> Findings { get; init; }

    public static PageContent Of(
        StoredRun run, RunVerdict verdict, ListedFindings findings, ReportedCalls calls, CallColumns columns)
    {
        var places = new DiskExcerpts(run.Disks);
        var troubles = FaultSpans.Of(run.Timeline, run.Plan, [.. verdict.Results.SelectMany(result => result.Violations)])
            .Concat(SilentHalts.Of(run.Timeline, verdict.Causes)).ToList();
        return new PageContent
        {
            Verdict = VerdictName.Of(verdict.Verdict),
            Run = string.Join('/', run.Folder.Root.Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries).TakeLast(2)),
            Build = run.Tested.Build + (run.Subject.RecordedOn is null ? "" : ", not the recorded build"),
            Warning = run.Tested.Warning,
            About = RunSection.Lines(run),
            Replay = ReplaySection.List(run).Select(one => (string[])[one.Purpose, one.Command]),
            Readable = ReadableSection.Rows(verdict).Select(row => row.AsEnumerable()),
            Requests = RequestSection.Rows(verdict),
            Shares = ShareSection.Rows(verdict),
            Nodes = NodeIds.All(run.Plan.Settings.Nodes),
            Calls = calls.Count,
            Omitted = calls.Omitted,
            KeyNames = columns.Keys.Texts,
            FunctionNames = columns.Functions.Texts,
            NodeNames = columns.Nodes.Texts,
            Errors = columns.Errors.Texts,
            Events = run.Timeline.Take(MostEvents)
                .Select(entry => PageEvent.Of(entry) with { Recovery = FaultSection.FindRecovery(verdict, entry) }),
            Spans = [.. troubles, .. LeaderSpans.Of(run, troubles)],
            Gaps = RequestGap.FindAll(run.History, run.Timeline),
            Resources = PageSeries.Of(run),
            DataKeys = DataKeyLives.Of(run.Timeline, verdict),
            Checkers = verdict.Results.Select(PageChecker.Of),
            Expectations = run.Plan.Scenario is { } scenario ? ExpectationOutcome.Of(scenario, verdict).Select(PageStatement.Of) : [],
            NotTested = UntestedSection.InOrder(verdict).Select(PageStatement.Of),
            Workarounds = verdict.Workarounds.Select(count => new PageStatement("used", $"{count}", "")),
            Outcome = new PageOutcome(
                new RunOverview(run, verdict), cause => PageCause.Of(cause, findings, run.KnownIssues)),
            Findings =
                from listed in findings.All
                let proof = StaleReadProof.Find(run.History, listed.Finding)
                select PageFinding.Of(listed.Checker, listed.Finding, calls, places) with
                {
                    Issues = findings.FindIssues(listed.Checker, listed.Finding),
                    Proof = proof?.ToString(),
                    Node = proof?.Read.Node ?? listed.Finding.Node,
                },
        };
    }

    public void Write(Stream stream) => JsonSerializer.Serialize(stream, this, Json);

    /// <summary>Converts nanoseconds to seconds, rounded to microseconds.</summary>
    public static double Seconds(long nanoseconds) => Math.Round(nanoseconds / 1e9, 6);
}
