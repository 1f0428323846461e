using System.Diagnostics;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Runs a campaign's stages in order, each within its deadline. One may start beside the one before.</summary>
internal sealed class StageRunner(CampaignOrder order, CampaignFolder folder, TextWriter output, Signals signals)
    : IDisposable
{
    private readonly CancellationTokenSource _end = CancellationTokenSource.CreateLinkedTokenSource(signals.Stop);

    public CampaignOrder Order => order;

    public CampaignFolder Folder => folder;

    public TextWriter Output { get; } = TextWriter.Synchronized(output);

    public Signals Signals => signals;

    public required Journal<CampaignEntry> Journal { get; init; }

    public required CampaignResult Runs { get; set; }

    public bool HasFailed { get; private set; }

    public bool SkipsRepeats => HasFailed && order.Kind.IsAboutChange;

    public void Fail()
    {
        HasFailed = true;
        if (order.FailsFast)
            _end.Cancel();
    }

    /// <summary>Runs the stages, and records those that were skipped after a failure or given up.</summary>
    /// <returns>The time that each stage added to the campaign.</returns>
    public async Task<List<StageTime>> RunAsync(IReadOnlyList<ICampaignStage> stages, IReadOnlyList<StageTime> expected)
    {
        var (clock, started) = (Stopwatch.StartNew(), new List<Task<Ending>>());
        var peak = Task.CompletedTask;
        foreach (var (at, stage) in stages.Index())
        {
            var isBeside = expected[at].IsBeside;
            if (!isBeside)
                await Task.WhenAll(started);
            var context = new StageContext(this, new(expected, at))
            {
                Earlier = isBeside ? started[^1] : Task.CompletedTask,
                EarlierPeak = isBeside ? Task.WhenAny(peak, started[^1]) : Task.CompletedTask,
            };
            peak = context.Peak.Task;
            var limit = isBeside && stage.Limit != Timeout.InfiniteTimeSpan
                ? stage.Limit + stages[at - 1].Limit
                : stage.Limit;
            if ((HasFailed && order.FailsFast) || (SkipsRepeats && stage.IsSkippedAfterFailure))
            {
                started.Add(Task.FromResult(new Ending(stage.Name, clock.Elapsed) { IsSkipped = true }));
                continue;
            }

            if (stages.Count > 1 && !signals.Stop.IsCancellationRequested
                && new StageProgress(expected, at).FormatStart() is { } start)
                await Output.WriteLineAsync(start);
            started.Add(RunInTimeAsync(stage, context, limit, clock));
        }

        var endings = await Task.WhenAll(started);
        new SkippedStages([.. endings.Where(one => one.IsSkipped).Select(one => one.Name)]).Write(folder.Root);
        new OverdueStages([.. endings.Select(one => one.Overdue).OfType<string>()]).Write(folder.Root);
        return
        [
            .. expected.Select((stage, at) => stage with
            {
                Time = endings[at].At - (at == 0 ? TimeSpan.Zero : endings[at - 1].At),
            }),
        ];
    }

    public void Dispose() => _end.Dispose();

    private async Task<Ending> RunInTimeAsync(
        ICampaignStage stage, StageContext context, TimeSpan limit, Stopwatch clock)
    {
        var deadline = new Deadline($"the stage \"{stage.Name}\"", limit)
        {
            FindAwaited = () => context.Activity is { } activity ? $"the end of \"{ErrorLine.Of(activity)}\"" : null,
        };
        try
        {
            await deadline.RunAsync(StartAsync, _end.Token);
            return new(stage.Name, clock.Elapsed) { IsSkipped = context.IsSkipped };
        }
        catch (DeadlineException late)
        {
            await Output.WriteLineAsync(late.Message);
            return new(stage.Name, clock.Elapsed) { Overdue = late.Message };
        }
        catch
        {
            // The stage beside it must remove its clusters before the error ends the command.
            await _end.CancelAsync();
            throw;
        }

        Task StartAsync(CancellationToken stop)
        {
            context.Stop = stop;
            return stage.RunAsync(context);
        }
    }

    private sealed record Ending(string Name, TimeSpan At)
    {
        public bool IsSkipped { get; init; }

        public string? Overdue { get; init; }
    }
}
