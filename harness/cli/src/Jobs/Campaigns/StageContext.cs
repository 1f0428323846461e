using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What the stages of a running campaign share.</summary>
internal sealed record StageContext(CampaignOrder Order, CampaignFolder Folder, TextWriter Output, Signals Signals)
{
    private const int ProgressSeconds = 30;

    public required Journal<CampaignEntry> Journal { get; init; }

    /// <summary>The runs so far.</summary>
    public required CampaignResult Runs { get; set; }

    /// <summary>Whether a stage has proven a failure.</summary>
    public bool HasFailed { get; set; }

    public bool SkipsRepeats => HasFailed && Order.Kind.IsAboutChange;

    public CancellationToken Stop => Signals.Stop;

    /// <summary>Takes the progress and the tables that a pull request leaves to its report.</summary>
    public TextWriter Details => Order.Kind.IsAboutChange ? TextWriter.Null : Output;

    /// <summary>Shows that a stage is at work whose <see cref="Details"/> are not printed.</summary>
    public ITimer? Announce(string activity)
    {
        if (!Order.Kind.IsAboutChange)
            return null;
        Output.WriteLine(activity);
        return Heartbeat.Start(activity, Console.Error, ProgressSeconds);
    }

    /// <summary>Runs the stages in order, and records those that a failure made needless.</summary>
    public async Task RunAsync(IEnumerable<ICampaignStage> stages)
    {
        var skipped = new List<string>();
        foreach (var stage in stages)
        {
            if ((HasFailed && Order.FailsFast) || (SkipsRepeats && stage.IsSkippedAfterFailure))
                skipped.Add(stage.Name);
            else
                await stage.RunAsync(this);
        }

        new SkippedStages([.. skipped]).Write(Folder.Root);
    }
}
