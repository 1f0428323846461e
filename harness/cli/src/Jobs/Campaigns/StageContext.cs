using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

internal sealed record StageContext(CampaignOrder Order, CampaignFolder Folder, TextWriter Output, Signals Signals)
{
    private const int ProgressSeconds = 30;

    private StageProgress? _progress;

    public required Journal<CampaignEntry> Journal { get; init; }

    public required CampaignResult Runs { get; set; }

    public bool HasFailed { get; set; }

    public bool SkipsRepeats => HasFailed && Order.Kind.IsAboutChange;

    /// <summary>Ends the current stage, after a signal or at its deadline.</summary>
    public CancellationToken Stop { get; private set; } = Signals.Stop;

    /// <summary>The current stage's last line of progress.</summary>
    public string? Activity { get; set; }

    /// <summary>The writer for progress and tables, which pull-request campaigns discard.</summary>
    public TextWriter Details => Order.Kind.IsAboutChange ? TextWriter.Null : Output;

    /// <summary>Prints the stage's time left and <see cref="Activity"/>, until the result is disposed.</summary>
    public ITimer StartProgress(int seconds = ProgressSeconds) =>
        Heartbeat.Start(elapsed => _progress!.Format(elapsed, Activity), Console.Error, seconds);

    /// <summary>
    /// Prints an activity and starts a heartbeat if <see cref="Details"/> is suppressed; otherwise returns null.
    /// </summary>
    public ITimer? Announce(string activity)
    {
        if (!Order.Kind.IsAboutChange)
            return null;
        Output.WriteLine(activity);
        return StartProgress();
    }

    /// <summary>Returns the candidate, such that what its scripted clusters execute counts for the campaign.</summary>
    public RunSubject CountPointsOf(RunSubject candidate) => candidate with { PointsFolder = Folder.Root };

    /// <summary>Runs the stages in order, recording those skipped after a failure.</summary>
    public async Task RunAsync(IReadOnlyList<ICampaignStage> stages)
    {
        var (skipped, overdue) = (new List<string>(), new List<string>());
        foreach (var (at, stage) in stages.Index())
        {
            _progress = new(stages, at);
            if ((HasFailed && Order.FailsFast) || (SkipsRepeats && stage.IsSkippedAfterFailure))
                skipped.Add(stage.Name);
            else
                await RunInTimeAsync(stage);
        }

        new SkippedStages([.. skipped]).Write(Folder.Root);
        new OverdueStages([.. overdue]).Write(Folder.Root);

        async Task RunInTimeAsync(ICampaignStage stage)
        {
            if (stages.Count > 1 && !Signals.Stop.IsCancellationRequested && _progress!.FormatStart() is { } start)
                await Output.WriteLineAsync(start);
            var deadline = new Deadline($"the stage \"{stage.Name}\"", stage.Limit)
            {
                FindAwaited = () => Activity is null ? null : $"the end of \"{ErrorLine.Of(Activity)}\"",
            };
            try
            {
                await deadline.RunAsync(StartAsync, Signals.Stop);
            }
            catch (DeadlineException late)
            {
                overdue.Add(late.Message);
                await Output.WriteLineAsync(late.Message);
            }

            Task StartAsync(CancellationToken stop)
            {
                (Stop, Activity) = (stop, null);
                return stage.RunAsync(this);
            }
        }
    }
}
