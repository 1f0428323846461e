using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>Looks for a request file for each new wrong answer of a campaign, unless the base gives that too.</summary>
internal sealed class RequestsStage(CampaignOrder order) : ICampaignStage
{
    /// <summary>The searches of each job. A build with more wrong answers has a bug that the first ones show.</summary>
    private const int MaxTurns = 6;

    private static readonly TimeSpan PerCause = TimeSpan.FromSeconds(30);

    /// <summary>The part of a search for shrinking. The rest confirms the result and finds the right replies.</summary>
    private static readonly TimeSpan ForShrinking = TimeSpan.FromSeconds(16);

    public string Name => "request files";

    public TimeSpan Reserve => order.Campaign.FillsBudget && order.Budget >= 20 * PerCause ? PerCause : TimeSpan.Zero;

    public bool IsNeeded => false;

    public bool MayStartBeside(ICampaignStage earlier) => RunsStage.LeavesRoom(earlier);

    public async Task RunAsync(StageContext context)
    {
        var shared = CampaignCause.Of(context.Journal.Decide())
            .Where(cause => cause.Compared?.Verdict == Verdict.Valid).Select(cause => CauseSorting.Name(cause.Cause));
        var open = CauseSorting.ListNew(context.Runs.Outcomes)
            .ExceptBy(shared, same => same.Key, StringComparer.Ordinal)
            .Select(same => same.Where(one => RequestSearch.FindWorkload(one.Cause) is not null).ToList())
            .Where(same => same is [var one, ..] && !File.Exists(CauseRequests.Locate(context.Folder.Root, one.Cause)))
            .ToList();
        if (open.Count == 0 || context.Stop.IsCancellationRequested)
            return;
        var tried = open.Take(order.Jobs * (order.Kind.IsAboutChange ? 1 : MaxTurns)).ToList();
        var rest = tried.Count < open.Count ? $", of {open.Count}" : "";
        context.Output.WriteLine(
            $"\nlooking for the requests of {TextLayout.Count(tried.Count, "wrong answer")}{rest}");
        var item = new WorkItem(WorkKind.Replay, Nodes: 1, Cores: 0.4)
        {
            Pool = (this, order.Jobs),
            Rank = int.MaxValue,
        };
        await Task.WhenAll(tried.Select(async same =>
        {
            var result = await context.Queue.RunAsync(item, () => SearchAsync(same, context), context.Stop);
            context.Output.WriteLine($"  {ErrorLine.Of($"{CauseSorting.Name(same[0].Cause)}: {result}")}");
        }));
    }

    /// <summary>Tries the cause's runs in turn until the time is up. Returns the result, for the screen.</summary>
    private async Task<string> SearchAsync(List<(CampaignOutcome Run, Cause Cause)> sightings, StageContext context)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.Stop);
        end.CancelAfter(context.Fit(PerCause));
        var began = TimeProvider.System.GetTimestamp();
        try
        {
            foreach (var (run, cause) in sightings.TakeWhile(_ => FindLeft() > TimeSpan.Zero))
            {
                var one = new ShrinkOrder(
                    new RunFolder(run.Entry.Folder!), run.Run.Plan, cause, order.FindSubject(run.Run), PerCause);
                if (await RequestSearch.FindAsync(one, FindLeft(), end.Token) is { } found
                    && await ShrunkTest.WriteAsync(one, found, end.Token) is { Path: { } path })
                {
                    var copy = CauseRequests.Copy(path, context.Folder.Root);
                    context.Journal.Add(new JournalRecord.Shrunk(copy));
                    return copy;
                }
            }
        }
        catch (Exception failure)
        {
            // Whatever ends a search, the campaign must still report the cause.
            return end.IsCancellationRequested ? "no requests were found in time" : $"no requests: {failure.Message}";
        }

        return "no requests show it on a lone node";

        TimeSpan FindLeft() => ForShrinking - TimeProvider.System.GetElapsedTime(began);
    }
}
