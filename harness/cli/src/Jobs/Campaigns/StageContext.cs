using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What one stage knows of its campaign. Other stages may be running beside it.</summary>
/// <param name="reserved">The time that later stages need.</param>
internal sealed class StageContext(StageRunner campaign, TimeSpan reserved)
{
    public CampaignOrder Order => campaign.Order;

    public CampaignFolder Folder => campaign.Folder;

    public TextWriter Output => campaign.Output;

    public Signals Signals => campaign.Signals;

    public WorkQueue Queue => campaign.Queue;

    public CampaignJournal Journal => campaign.Journal;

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

    /// <summary>Ends the stage: after a signal, at the deadline, or after a failure with <c>--fail-fast</c>.</summary>
    public required CancellationToken Stop { get; init; }

    /// <summary>The time that the stage may take; <see cref="Timeout.InfiniteTimeSpan"/> for no limit.</summary>
    public TimeSpan TimeLeft =>
        Queue.HasDeadline ? new(Math.Max(0, (Queue.TimeLeft - reserved).Ticks)) : Timeout.InfiniteTimeSpan;

    /// <summary>The parts of the stage's work, for the campaign's line of progress.</summary>
    public WorkProgress Progress { get; } = new();

    /// <summary>Returns for how long the earlier stages that run beside this one will go on.</summary>
    public Func<TimeSpan> EstimateEarlier { get; init; } = () => TimeSpan.Zero;

    /// <summary>Whether the stage was cut short by another one's failure, and has no result.</summary>
    public bool IsSkipped { get; set; }

    /// <summary>The writer for progress and tables, which pull-request campaigns discard.</summary>
    public TextWriter Details => Order.Kind.IsAboutChange ? TextWriter.Null : Output;

    /// <summary>Shortens a time of the stage's own to <see cref="TimeLeft"/>.</summary>
    public TimeSpan Fit(TimeSpan wanted) =>
        Queue.HasDeadline && (wanted == Timeout.InfiniteTimeSpan || wanted > TimeLeft) ? TimeLeft : wanted;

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
