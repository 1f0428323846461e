using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// The campaign stage that compares two clusters' responses, or tests sequences of admin calls, restarts and damage.
/// </summary>
internal sealed class AnswersStage(TwinRequest request) : ICampaignStage
{
    /// <summary>How long <c>--fail-fast</c> waits for a proven life to be shrunk and drawn.</summary>
    private static readonly TimeSpan DrawingLimit = TimeSpan.FromSeconds(10);

    public string Name => request.Scope == ComparisonScope.Lives ? LivesResult.Name : "answers";

    public TimeSpan Duration => request.ExpectedDuration;

    /// <inheritdoc cref="LifeSession.LeavesRoom"/>
    public bool LeavesRoom => LifeSession.LeavesRoom(request);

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

    public bool IsShortenedBy(string baseFolder) =>
        File.Exists(TwinSetup.GetResponseCachePath(request with { BaseFolder = baseFolder }));

    public async Task RunAsync(StageContext context)
    {
        // A resumed campaign has the same node, but may have another base or other approvals.
        var report = request.Scope == ComparisonScope.Encryption
            && TwinReport.Read(context.Folder.Root) is { Baseline: TwinReport.Clear } kept
            && (kept.Verdict != Verdict.Unknown || kept.HasUnconfirmed)
                ? kept
                : await CompareAsync(context);
        if (context.HasFailedFast && report.Verdict == Verdict.Unknown)
        {
            // A run beside it has failed, so the missing result needs no attention.
            AnswersResult.Delete(context.Folder.Root);
            context.IsSkipped = true;
            return;
        }

        context.HasFailed |= EndsSearch(report, context.Order);
        await context.Output.WriteLineAsync($"{report.Describe()}\n");
    }

    /// <summary>A change for review skips no later stage, or the run after its approval could fail there.</summary>
    private static bool EndsSearch(TwinReport report, CampaignOrder order) => report.Differences.Any(
        one => report.Fails(one) && (order.FailsFast || report.Label(one) != ReportItem.Review));

    private static TwinRequest? Adjust(CampaignOrder order, TwinRequest usual) =>
        (usual.Scope == ComparisonScope.Lives ? order.Kind.Lives : order.Kind.Answers)(order, usual);

    private async Task<TwinReport> CompareAsync(StageContext context)
    {
        var (order, folder) = (context.Order, context.Folder.Root);
        if (Name == LivesResult.Name)
            folder = Directory.CreateDirectory(Path.Combine(folder, Name)).FullName;

        // This stays if the suite is stopped or killed meanwhile, so that a merge cannot pass without the comparison.
        var proven = new ProvenFailures(request, folder, context.Output);
        proven.Report.Write(folder);
        using var drawing = new CancellationTokenSource();
        drawing.Token.Register(() => context.HasFailed = true);
        try
        {
            context.Stop.ThrowIfCancellationRequested();
            await using var progress = context.Announce($"comparing {Name} with the base");
            var stored = request.Base is not null && order.Against is { } against
                ? BuildKey.NameFolder(order.Store, await BuildKey.FindAsync(against, engine: null, context.Stop))
                : null;
            var asked = request with
            {
                Node = context.CountPointsOf(request.Node),
                BaseFolder = stored,
                Proven = Record,
                Warnings = context.Output,
                Progress = line => context.Activity = line,

                // Requests that fill a fixed time would cover less beside more runs.
                LivesEnded = request.EndsAtMinimum ? context.Peak.SetResult : null,
            };
            return await TwinSession.RunAsync(asked, folder, context.Details, context.Stop);
        }
        catch (Exception failure) when (failure
            is ClusterException or NodeFlagsException or EngineException or IOException or OperationCanceledException
            or DeadlineException)
        {
            var unfinished = context.Stop.IsCancellationRequested
                ? proven.Report
                : proven.Report with { Doubts = [ErrorLine.Of(failure.Message)] };
            unfinished.Write(folder);
            return unfinished;
        }

        void Record(TwinDifference failure)
        {
            proven.Add(failure);
            if (EndsSearch(proven.Report, order))
                drawing.CancelAfter(failure.IsProvisional ? DrawingLimit : TimeSpan.Zero);
        }
    }
}
