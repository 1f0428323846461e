using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Finds out whether the checks that are off on the candidate are off on the base too. Its stored runs are asked first.
/// </summary>
internal sealed class BaseSurvey(BaseBuild against, ImmutableArray<Fault> faults, WorkQueue queue, TextWriter output)
{
    /// <summary>Timing decides whether one run writes a snapshot or a rare row.</summary>
    private const int RunsToBlame = 2;

    /// <summary>Asks about a campaign's runs, and stores the answer with it.</summary>
    public static async Task RunAsync(BaseBuild against, ImmutableArray<Fault> faults, StageContext context)
    {
        var runs = context.Runs.Outcomes.OrderBy(run => run.Entry.Seconds)
            .Select(run => (context.Order.CreateRequest(run.Run), run.Judgement));
        var survey = new BaseSurvey(against, faults, context.Queue, context.Output);
        var sight = await survey.AskAsync(runs, context.Runs.Campaign.Waivers, context.Stop);
        context.Journal.Add(new JournalRecord.Surveyed(sight));
    }

    /// <param name="runs">The candidate's runs, the shortest first.</param>
    public async Task<BaseSight> AskAsync(
        IEnumerable<(RolloutRequest Request, RunVerdict? Verdict)> runs, Waivers waivers, CancellationToken stop)
    {
        var blind = (
            from run in runs
            let names = BaseSight.ListOff(run.Verdict).Select(item => item.Name).Where(name => !waivers.Cover(name))
            where names.Any()
            select (run.Request, Names: names.ToList())).ToList();
        var (sight, asked) = (BaseSight.Unasked, new List<string>());
        if (blind is [])
            return sight;
        try
        {
            var engine = blind[0].Request.Engines.Values.FirstOrDefault();
            var stored = new BaseResults(await BuildKey.FindAsync(against, engine, stop));
            List<RolloutRequest> requests = [.. blind.Select(run => against.Repeat(run.Request))];
            var earlier = stored.ReadOthers(requests).Concat(requests.SelectMany(stored.ReadAll));
            sight = sight with { Off = [.. earlier.SelectMany(run => run.ChecksOff)] };
            foreach (var (request, names) in blind)
            {
                while (names.Exists(name => !sight.Off.Contains(name) && asked.Count(name.Equals) < RunsToBlame))
                {
                    var run = stored.Take(against.Repeat(request)) ?? await RunBaseAsync(request, stored, stop);
                    asked.AddRange(names);
                    var seen = run.IsConclusive ? names.Except(run.ChecksOff, StringComparer.Ordinal) : [];
                    sight = new(sight.Off.Union(run.ChecksOff), sight.On.Union(seen));
                }
            }
        }
        catch (Exception e) when (QuietRuns.IsUnusableBuild(e)
            || e is EngineException or IOException or OperationCanceledException)
        {
            output.WriteLine(ErrorLine.Of($"The base has not shown which checks are off: {e.Message}"));
        }

        return sight;
    }

    private async Task<RunSample> RunBaseAsync(RolloutRequest request, BaseResults stored, CancellationToken stop)
    {
        output.WriteLine(ErrorLine.Of($"Some checks are off, so {against.Node.Node} makes the same run."));
        var (item, repeat) = (WorkItem.OfRun(request.Plan, WorkKind.Replay), against.Repeat(request));
        var run = await queue.RunAsync(item, () => new QuietRuns("against-base", faults).RunAsync(repeat, stop), stop);
        if (against.FindSharedProgram(request) is null)
            stored.Keep(repeat, run);
        return run;
    }
}
