using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Makes room for the sorting of a nightly's new causes within its budget. The runs always leave a part for the causes
/// that they find last, and give up more for those that they have found.
/// </summary>
internal static class SortingTime
{
    /// <summary>The runs, on both builds together, after which a cause is usually sorted.</summary>
    private const int UsualRepeats = 6;

    private const double MaxReservedShare = 1 / 5.0, FixedShare = 1 / 8.0;

    /// <summary>Enough to prove one regression.</summary>
    private static readonly TimeSpan OneProof = TimeSpan.FromMinutes(4);

    /// <summary>Returns the time of the whole command. A budget too short to share is left to the runs.</summary>
    /// <param name="spent">The time that the command has taken to prepare.</param>
    public static TimeSpan FindDeadline(CampaignOrder order, TimeSpan spent = default) =>
        IsTooShort(order) ? spent + order.Budget + OneProof + MachineQueue.FindEnding(OneProof) : order.Budget;

    /// <summary>Returns the time that a night's runs always leave to their repeats on an earlier build.</summary>
    public static TimeSpan FindFixedPart(CampaignOrder order) => !order.Campaign.FillsBudget ? TimeSpan.Zero
        : IsTooShort(order) ? OneProof
        : new[] { order.Budget * FixedShare, new[] { OneProof, order.Budget / 4 }.Min() }.Max();

    /// <summary>Returns the part of the budget that the causes found so far take from the runs.</summary>
    /// <param name="hasFailed">Whether the night has failed already. Its repeats then get only the fixed part.</param>
    public static TimeSpan Reserve(CampaignOrder order, IEnumerable<CampaignOutcome> runs, bool hasFailed)
    {
        if (hasFailed || order.LastGood is not { } lastGood || lastGood.Node.Node == order.Subjects[0].Node.Node)
            return TimeSpan.Zero;
        var seconds = ListQuestions(runs).Select(one => one.Run.Entry).Distinct().Sum(run => run.Seconds);
        return TimeSpan.FromSeconds(
            Math.Min(seconds * UsualRepeats / order.Jobs, order.Budget.TotalSeconds * MaxReservedShare));
    }

    /// <summary>Lists the new causes, each with the run that shows it fastest.</summary>
    public static List<(CampaignOutcome Run, Cause Cause)> ListQuestions(IEnumerable<CampaignOutcome> runs) =>
    [
        .. from same in CauseSorting.ListNew(runs)
           select same.MaxBy(one => one.Cause.Violations / one.Run.Entry.Seconds),
    ];

    private static bool IsTooShort(CampaignOrder order) => order is { Campaign.FillsBudget: true, LastGood: not null }
        && order.Budget > TimeSpan.Zero && order.Budget < OneProof / 2;
}
