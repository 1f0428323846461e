using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class MereEffectTests
{
    private const string Row = "s.3: cleartext", Code = "exit code 1";

    private static readonly Life Damaged = Life.Parse("lone, bootstrap, write, stop, set raft_applied_index 1, start");

    [TestCase(false, ExpectedResult = false)]
    [TestCase(true, ExpectedResult = true)]
    public bool A_start_that_is_refused_sooner_may_keep_more_rows_but_lose_none(bool losesRow)
    {
        var old = Exit("late").Add(LifeOutcome.Leftovers, LifeOutcome.ChangedByStart)
            .Add(LifeOutcome.Rows, losesRow ? [Row] : []);
        var now = Exit("early").Add(LifeOutcome.Rows, losesRow ? [] : [Row]);

        return Compare(old, now).Exists(change => change.Field is LifeOutcome.Rows or LifeOutcome.Leftovers);

        static LifeOutcome Exit(string words) =>
            new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Exits + words).Add(LifeOutcome.Leftovers, Code);
    }

    [TestCase(true, ExpectedResult = 0)]
    [TestCase(false, ExpectedResult = 1)]
    public int A_row_that_the_base_has_lost_is_no_change(bool hasLoss)
    {
        return Compare(Run(), Run().Add(LifeOutcome.Rows, Row)).Count;

        LifeOutcome Run() => new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs)
            .Add(LifeOutcome.Violations, hasLoss ? [LifeViolations.LostSet] : []);
    }

    private static List<LifeChange> Compare(LifeOutcome old, LifeOutcome now) =>
        StepComparison.List(new(Damaged, old, now), keysBefore: null, [], new([], []));
}
