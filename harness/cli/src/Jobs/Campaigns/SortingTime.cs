using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Makes room for the sorting of a nightly's new causes, so that the night ends near its announced time. The runs give
/// up the time that sorting usually takes, and a short overtime covers the rest.
/// </summary>
internal static class SortingTime
{
    /// <summary>The runs, on both builds together, after which a cause is usually sorted.</summary>
    private const int UsualRepeats = 6;

    private const double MaxReservedShare = 1 / 5.0, OvertimeShare = 1 / 6.0;

    /// <summary>Enough to prove one regression, however short the night is.</summary>
    private static readonly TimeSpan MinOvertime = TimeSpan.FromMinutes(5);

    /// <summary>Returns how long sorting may last beyond the budget of the runs.</summary>
    public static TimeSpan FindOvertime(TimeSpan budget) =>
        budget * OvertimeShare > MinOvertime ? budget * OvertimeShare : MinOvertime;

    /// <summary>Returns the part of the budget that the causes found so far take from the runs.</summary>
    /// <param name="hasFailed">Whether the night has failed already. No plan is repeated then.</param>
    public static TimeSpan Reserve(CampaignOrder order, IEnumerable<CampaignOutcome> runs, bool hasFailed)
    {
        if (hasFailed || order.LastGood is not { } lastGood || lastGood.Node.Node == order.Subjects[0].Node.Node)
            return TimeSpan.Zero;
        var seconds = ListQuestions(runs).Select(one => one.Run.Entry).Distinct().Sum(run => run.Seconds);
        return TimeSpan.FromSeconds(
            Math.Min(seconds * UsualRepeats / order.Jobs, order.Budget.TotalSeconds * MaxReservedShare));
    }

    /// <summary>Lists the new causes whose age matters, each with the run that shows it fastest.</summary>
    public static List<(CampaignOutcome Run, Cause Cause)> ListQuestions(IEnumerable<CampaignOutcome> runs) =>
    [
        .. from same in CauseSorting.ListNew(runs)
           where !same.Any(one => CauseGravity.IsGrave(one.Cause))
           select same.MaxBy(one => one.Cause.Violations / one.Run.Entry.Seconds),
    ];
}
