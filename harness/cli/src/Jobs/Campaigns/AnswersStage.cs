using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// The campaign stage that compares two clusters' responses, or tests sequences of admin calls, restarts and damage.
/// </summary>
internal sealed class AnswersStage(TwinRequest request) : ICampaignStage
{
    /// <summary>The part of a night that its lives may take. The rest is for confirming what they have found.</summary>
    private const double LivesShare = 0.85;

    /// <summary>How long <c>--fail-fast</c> waits for a proven life to be shrunk and drawn.</summary>
    private static readonly TimeSpan DrawingLimit = TimeSpan.FromSeconds(10);

    public string Name => IsLives ? LivesResult.Name : "answers";

    public TimeSpan Duration => request.ExpectedDuration;

    /// <inheritdoc cref="TwinRequest.LeavesRoom"/>
    public bool LeavesRoom => request.LeavesRoom;

    private bool IsLives => request.Scope == ComparisonScope.Lives;

    /// <summary>
    /// Returns the settings with which the campaign compares two clusters' responses, whichever shard runs the
    /// comparison; null for none.
    /// </summary>
    /// <param name="asked">The comparison that the options specify.</param>
    public static TwinRequest? Choose(CampaignOrder order, TwinRequest asked) =>
        asked is { Base: null, Settings.Unencrypted: true } ? null : Adjust(order, asked with
        {
            Known = order.KnownIssues.Issues,
            Touched = TwinSchedule.FindTouched(order.Change?.Paths ?? []),
            AllowsSharedExits = asked.Base is not null,
            Catalogue = order.KnownIssues,
            FindRequests = new ReproFiles(order.KnownIssues).FindRequests,
        });

    public bool MayStartBeside(ICampaignStage earlier) => LeavesRoom && RunsStage.LeavesRoom(earlier);

    public bool IsShortenedBy(string baseFolder) =>
        File.Exists(TwinSetup.GetResponseCachePath(request with { BaseFolder = baseFolder }));

    public Task PreviewAsync(WorkQueue queue, TextWriter output, CancellationToken stop) =>
        request is { Base: { } baseline, LeavesRoom: true, Settings.Unencrypted: false }
        && request.LivesDuration > TimeSpan.Zero
            ? LifeSession.PreviewAsync(request, baseline, queue, output, stop)
            : Task.CompletedTask;

    public async Task RunAsync(StageContext context)
    {
        // A resumed campaign has the same node, but may have another base or other approvals.
        var report = request.Scope == ComparisonScope.Encryption
            && context.Journal.Decide().Find<AnswersResult>()?.Twins is { Baseline: TwinReport.Clear } kept
            && (kept.Verdict != Verdict.Unknown || kept.HasUnconfirmed)
                ? kept
                : await CompareAsync(context);
        context.Journal.Add(new JournalRecord.Answered(IsLives, report));
        if (context.Order.LastGood is { } lastGood && request.Base is null && report.Verdict == Verdict.Invalid)
        {
            report = await new OldDifferences(context.Order, lastGood, context.Queue).MarkAsync(report, context.Stop);
            context.Journal.Add(new JournalRecord.Answered(IsLives, report));
        }

        if (context.HasFailedFast && report is { Verdict: Verdict.Unknown, HasUnconfirmed: false })
        {
            // A run beside it has failed, so the missing result needs no attention.
            File.Delete(Path.Combine(LocateFolder(context), TwinReport.FileName));
            context.IsSkipped = true;
            return;
        }

        context.HasFailed |= EndsSearch(report, context.Order);
        context.Output.WriteLine($"{report.Describe()}\n");
    }

    /// <summary>A change for review skips no later stage, or the run after its approval could fail there.</summary>
    private static bool EndsSearch(TwinReport report, CampaignOrder order) => report.Differences.Any(
        one => report.Fails(one) && (order.FailsFast || report.Label(one) != ReportItem.Review));

    private static TwinRequest? Adjust(CampaignOrder order, TwinRequest usual) =>
        (usual.Scope == ComparisonScope.Lives ? order.Kind.Lives : order.Kind.Answers)(order, usual);

    private string LocateFolder(StageContext context) =>
        IsLives ? Path.Combine(context.Folder.Root, Name) : context.Folder.Root;

    private async Task<TwinReport> CompareAsync(StageContext context)
    {
        var (order, folder) = (context.Order, Directory.CreateDirectory(LocateFolder(context)).FullName);
        using var drawing = new CancellationTokenSource();
        drawing.Token.Register(() => context.HasFailed = true);
        TwinSession? session = null;
        context.Journal.Add(new JournalRecord.Answered(IsLives, request.ReportInterruption() with { Folder = folder }));
        try
        {
            context.Stop.ThrowIfCancellationRequested();
            var stored = request.Base is not null && order.Against is { } against
                ? CacheFile.NameFolder(order.Store, await BuildKey.FindAsync(against, engine: null, context.Stop))
                : null;
            var asked = request with
            {
                Node = context.CountPointsOf(request.Node),
                BaseFolder = stored,
                LivesLimit = request.SendsAll && context.Queue.HasDeadline ? context.TimeLeft * LivesShare : null,
                FailedLives = [.. (order.Baseline?.Open.Lives ?? []).Select(Life.TryParse).OfType<Life>()],
            };
            session = new(asked with { Proven = Record }, folder, context.Queue, context.Output)
            {
                Details = context.Details,
                Progress = context.Progress,
            };
            return await session.RunAsync(context.Stop);
        }
        catch (Exception failure) when (failure
            is ClusterException or NodeFlagsException or EngineException or IOException or OperationCanceledException
            or DeadlineException)
        {
            var unfinished = session?.ReportSoFar ?? request.ReportInterruption();
            if (!context.Stop.IsCancellationRequested)
                unfinished = unfinished with { Doubts = [ErrorLine.Of(failure.Message)] };
            unfinished.Write(folder);
            return unfinished with { Folder = folder };
        }

        void Record(TwinDifference failure, TwinReport report)
        {
            var own = report with { Differences = report.Differences.RemoveAll(one => one.Cause != failure.Cause) };
            context.Journal.Add(new JournalRecord.Answered(IsLives, own) { IsAddition = true });
            if (EndsSearch(report, order) && (order.LastGood is null || failure.Severity == Severity.Grave))
                drawing.CancelAfter(failure.IsProvisional ? DrawingLimit : TimeSpan.Zero);
        }
    }
}
