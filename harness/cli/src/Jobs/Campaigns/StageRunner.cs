using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Runs a campaign's stages side by side, each once those have ended whose results it needs.</summary>
internal sealed class StageRunner(
    CampaignOrder order, CampaignFolder folder, WorkQueue queue, TextWriter output, Signals signals) : IDisposable
{
    private readonly CancellationTokenSource _end = CancellationTokenSource.CreateLinkedTokenSource(queue.End);

    public CampaignOrder Order => order;

    public CampaignFolder Folder => folder;

    public WorkQueue Queue => queue;

    /// <summary>Any thread may write to it.</summary>
    public TextWriter Output => output;

    public Signals Signals => signals;

    public required CampaignJournal Journal { get; init; }

    public required CampaignResult Runs { get; set; }

    public bool HasFailed { get; private set; }

    public bool SkipsRepeats => HasFailed && order.Kind.IsAboutChange;

    public void Fail()
    {
        HasFailed = true;
        if (order.FailsFast)
            _end.Cancel();
    }

    /// <summary>Runs the stages, and returns which were skipped after a failure or are unfinished.</summary>
    public async Task<JournalRecord.Ended> RunAsync(
        IReadOnlyList<ICampaignStage> stages, IReadOnlyList<StageTime> expected)
    {
        using var work = new WorkGroup(_end.Token);
        var (progress, started) = (new WorkProgress(), new List<Task>());
        var (skipped, left) = (new string?[stages.Count], new string?[stages.Count]);
        var parts = expected.Select(stage => progress.Add(stage.Time)).ToList();
        foreach (var (at, stage) in stages.Index())
        {
            var awaited = Task.WhenAll(started.Where((_, before) => !stage.MayStartBeside(stages[before])));
            started.Add(work.Start(() => RunStageAsync(at, awaited, parts[at])));
        }

        await using (QueueProgress.Start(progress, StageTimes.Sum(expected), queue))
            await work.TryWaitAsync();
        var unfinished = string.Join(", ", left.OfType<string>());
        var advice = signals.Stop.IsCancellationRequested ? "" : "; give a larger --budget";
        return new(
            IsOver: true,
            unfinished is "" ? [] : [$"{queue.Interruption}, and left unfinished: {unfinished}{advice}"],
            [.. skipped.OfType<string>()]);

        async Task RunStageAsync(int at, Task awaited, WorkProgress.Part part)
        {
            await awaited;
            var reserved = stages.Skip(at + 1).Aggregate(TimeSpan.Zero, (sum, later) => sum + later.Reserve);
            var stage = stages[at];
            var context = new StageContext(this, reserved)
            {
                Stop = work.End,
                EstimateEarlier = () => parts.Take(at)
                    .Select(one => one.Measure().EstimateLeft(one.Cost, queue.Elapsed)).DefaultIfEmpty().Max(),
            };
            part.Measure = () => context.Progress.Measure() is var share && share.Text is ""
                ? share with { Text = stage.Name }
                : share;
            context.IsSkipped = context.HasFailedFast || (SkipsRepeats && stage.IsSkippedAfterFailure);
            try
            {
                if (!context.IsSkipped)
                    await stage.RunAsync(context);
            }
            finally
            {
                skipped[at] = context.IsSkipped ? stage.Name : null;
                var reached = context.Progress.Measure().Text is not "" and var text ? $" ({text})" : "";
                var isCut = queue.End.IsCancellationRequested && stage.IsNeeded && !context.IsSkipped;
                left[at] = isCut ? stage.Name + reached : null;
                part.End();
            }
        }
    }

    public void Dispose() => _end.Dispose();
}
