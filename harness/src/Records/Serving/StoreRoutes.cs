using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>The HTTP routes of the <c>serve</c> web UI.</summary>
/// <param name="folder">The folder of the store.</param>
/// <param name="archive">Where trends come from; null for the store's own archive.</param>
internal sealed class StoreRoutes(string folder, IArchive? archive)
{
    private readonly RunStore _store = new(folder);
    private readonly StoredFiles _files = new(folder);
    private readonly RunCards _cards = new(new RunStore(folder));

    public void Map(WebApplication application)
    {
        // Warm the cache before the first request.
        _cards.Read();
        application.MapGet("/", () => PageAssets.Find("page.html"));
        application.MapGet("/assets/{name}", PageAssets.Find);
        application.MapGet("/api/store", () => new { folder = Path.GetFullPath(folder), program = OwnCommand.Name });
        application.MapGet("/api/runs", _cards.Read);
        application.MapGet("/api/campaigns", () => CampaignCards.Read(folder, _cards.Read()));
        application.MapGet("/api/trends", TrendsAsync);
        application.MapGet("/api/speeds/{name}/{time}", Speeds);
        application.MapGet("/api/subject/{name}/{time}", Subject);
        application.MapGet("/api/outcome/{name}/{time}", Outcome);
        application.MapGet("/api/files/{**path}", (string? path) => _files.List(path ?? "") is { } entries ? Results.Json(entries) : Results.NotFound());
        application.MapGet("/runs/{**path}", Send);
    }

    private IResult Send(string? path)
    {
        var (found, kind) = (_files.Find(path ??= "") as FileInfo, FileKind.Of(path));
        var isCampaignPage = found is not null && CampaignLinks.IsPage(path);
        var notice = FindNotice(path, found is not null);
        if (notice is null && !isCampaignPage)
            return found is null ? Results.NotFound() : Results.File(found.FullName, kind, enableRangeProcessing: true);
        var text = found is null ? null : File.ReadAllText(found.FullName);
        if (isCampaignPage)
            text = CampaignLinks.RemoveDead(text!, path, _files);
        var isPage = path.EndsWith(".html", StringComparison.Ordinal);
        return Results.Text((isPage ? notice?.AddToPage(text) : notice?.AddToText(text ?? "")) ?? text, kind);
    }

    /// <summary>Returns the notice for a report. A run's missing one gets it too, since pages link to it.</summary>
    private ReportNotice? FindNotice(string path, bool exists) =>
        path.Split('/') is [var name, var time, "report.html" or "promises.html" or "summary.txt"]
        && _files.Find($"{name}/{time}") is DirectoryInfo { FullName: var root }
        && (exists || File.Exists(new RunFolder(root).Plan))
            ? ReportNotice.Find(root)
            : null;

    /// <summary>
    /// Returns the archive's trends. Errors are returned as a message for the page, which works without an archive.
    /// </summary>
    private async Task<IResult> TrendsAsync(CancellationToken cancellationToken)
    {
        var nothing = Results.Json(new { trouble = $"The archive is empty. New runs are added automatically; add stored runs with: {OwnCommand.Name} archive" });
        if (archive is null && !File.Exists(_store.Archive))
            return nothing;
        try
        {
            var trends = await TrendPage.ReadAsync(
                archive ?? new SqliteArchive(_store.Archive), folder, cancellationToken);
            return trends.Runs.IsEmpty ? nothing : Results.Json(trends);
        }
        catch (ArchiveException e)
        {
            return Results.Json(new { trouble = e.Message });
        }
    }

    /// <summary>Returns a run's tested build and the commands that replay and recheck it.</summary>
    private IResult Subject(string name, string time)
    {
        if (_files.Find($"{name}/{time}") is not DirectoryInfo found)
            return Results.NotFound();
        var run = new RunFolder(found.FullName);
        var subject = run.ReadSubject();
        return Results.Json(new
        {
            node = subject is null ? null : SubjectText.Node(subject),
            arguments = subject?.Arguments,
            variables = subject?.Variables,
            replay = ReplayCommand.Rollout(run.Plan, subject ?? StoredRun.UnrecordedSubject),
            judge = ReplayCommand.Judge(run.Root, subject),
        });
    }

    private IResult Outcome(string name, string time) =>
        _files.Find($"{name}/{time}") is DirectoryInfo found
        && new RunFolder(found.FullName) is var run && RunCards.ReadOutcome(run, IssueTitles.Read(run)) is { } outcome
            ? Results.Json(outcome)
            : Results.NotFound();

    /// <summary>Computes a run's latencies from its history, so that unarchived runs can be compared.</summary>
    private IResult Speeds(string name, string time)
    {
        if (_files.Find($"{name}/{time}") is not DirectoryInfo found)
            return Results.NotFound();
        var run = new RunFolder(found.FullName);
        try
        {
            return Results.Json(PhaseSpeeds.Of(TimelineReader.ReadFile(run.Timeline), HistoryReader.ReadFile(run.History).History));
        }
        catch (MalformedInputException)
        {
            return Results.Json(ImmutableArray<PhaseSpeed>.Empty);
        }
    }
}
