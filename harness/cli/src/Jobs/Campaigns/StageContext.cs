using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What one stage knows of its campaign. Another stage may be running beside it.</summary>
internal sealed class StageContext(StageRunner campaign, StageProgress progress)
{
    private const int ProgressSeconds = 30;

    public CampaignOrder Order => campaign.Order;

    public CampaignFolder Folder => campaign.Folder;

    public TextWriter Output => campaign.Output;

    public Signals Signals => campaign.Signals;

    public Journal<CampaignEntry> Journal => campaign.Journal;

    public CampaignResult Runs { get => campaign.Runs; set => campaign.Runs = value; }

    /// <summary>Whether any stage has proven a failure, which ends all of them with <c>--fail-fast</c>.</summary>
    public bool HasFailed
    {
        get => campaign.HasFailed;
        set
        {
            // Another stage may have failed since this one read the value.
            if (value)
                campaign.Fail();
        }
    }

    public bool SkipsRepeats => campaign.SkipsRepeats;

    /// <summary>Whether a failure has ended the campaign.</summary>
    public bool HasFailedFast => HasFailed && Order.FailsFast;

    /// <summary>Ends the stage: after a signal, at its deadline, or after a failure with <c>--fail-fast</c>.</summary>
    public CancellationToken Stop { get; set; }

    /// <summary>The end of the stage that this one has started beside.</summary>
    public Task Earlier { get; init; } = Task.CompletedTask;

    /// <summary>The end of that stage's <see cref="Peak"/>.</summary>
    public Task EarlierPeak { get; init; } = Task.CompletedTask;

    /// <summary>Completed by a stage whose remaining work leaves the cores to the one beside it.</summary>
    public TaskCompletionSource Peak { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The stage's last line of progress.</summary>
    public string? Activity { get; set; }

    /// <summary>Whether the stage was cut short by another one's failure, and has no result.</summary>
    public bool IsSkipped { get; set; }

    /// <summary>The writer for progress and tables, which pull-request campaigns discard.</summary>
    public TextWriter Details => Order.Kind.IsAboutChange ? TextWriter.Null : Output;

    /// <summary>Prints the stage's time left and <see cref="Activity"/>, until the result is disposed.</summary>
    public ITimer StartProgress(int seconds = ProgressSeconds) =>
        Heartbeat.Start(elapsed => progress.Format(elapsed, Activity), Console.Error, seconds);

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
    public RunSubject CountPointsOf(RunSubject candidate) => candidate with
    {
        PointsFolder = Folder.Root,

        // In containers, reading the points after each step would take longer than the step.
        TracedPoints = Order.Points is { Change: { } change } targets && candidate.Driver == RunSubject.ProcessDriver
            ? [.. change.FindPoints(targets.Table).Select(point => point.Id)]
            : [],
    };
}
