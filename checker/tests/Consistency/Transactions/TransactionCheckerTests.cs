using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

internal sealed class TransactionCheckerTests
{
    private const string Fractured = "w x 1; w y 1 | r x 1; r y nil";
    private const string CycleOfWrites = "append x 1; append y 1 | append x 2; append y 2 | r x [1 2]; r y [2 1]";

    [TestCase("w x 1", "serializable", "No read completed, so there is nothing to check.")]
    [TestCase("append x 1 | append x 1 | r x [1 1]", "serializable", "1 was written twice to x, most recently by #3, so reads cannot be traced to one write.")]
    [TestCase("r x nil", "PRAM", "PRAM applies to single objects, so transaction anomalies cannot decide it. Use strict-serializable, or check a linearizable model.")]
    public void An_unknown_verdict_says_why(string history, string consistency, string expected)
    {
        var result = Check(history, consistency).Result;

        Assert.That((result.Verdict, result.Findings.Single().Message), Is.EqualTo((Verdict.Unknown, expected)));
    }

    [TestCase(false, "cursor-stability")]
    [TestCase(true, "G0, G1a")]
    public void A_valid_verdict_notes_an_incomplete_check(bool isOnly, string asked)
    {
        var result = Check(Fractured, "cursor-stability", new TransactionOptions { Anomalies = ["G0", "G1a"], IsOnlyAnomalies = isOnly }).Result;

        Assert.That((result.Verdict, result.Findings.Single().Kind), Is.EqualTo((Verdict.Valid, "partly-decided")));
        Assert.That(
            result.Findings[0].Message,
            Does.Contain($"{asked} forbids").And.Contain("incomplete").And.Contain("snapshot-isolation"));
    }

    [TestCase(false, "fractured-read 1 3, G-single-item 1 3")]
    [TestCase(true, "G-single-item 1 3")]
    public void Weaker_models_are_skipped_when_only_specific_anomalies_are_requested(bool isOnly, string expected) => Assert.That(
        InTurn.Named(Check(Fractured, options: new TransactionOptions { Anomalies = ["G-single-item"], IsOnlyAnomalies = isOnly }).Anomalies), Is.EqualTo(expected));

    /// <summary>Nothing is wrong unless x = 1 is known to be the older version.</summary>
    [Test]
    public void The_key_order_option_also_applies_to_weaker_models_and_proofs()
    {
        var table = InTurn.Table("w x 1 | w x 2; w y 1 | r y 1; w z 1 | r z 1; r x 1");
        var script = new TransactionScript().Ok(0, 1, "w x 1", process: 1).Ok(2, 3, "w x 2; w y 1", process: 1).Ok(4, 5, "r y 1; w z 1").Ok(6, 7, "r z 1; r x 1");
        var checker = new TransactionChecker(table.Model, "serializable", options: new TransactionOptions { KeyOrder = OrderLevel.Process });

        Assert.That(checker.Check(table, CancellationToken.None).Result.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(
            InTurn.Named(checker.Check(TransactionTable.Of(table.Model, script.ToEvents()), CancellationToken.None).Anomalies),
            Is.EqualTo("causality-violation 1 3 5 7, G-single-item 1 3 5 7"));
    }

    [Test]
    public void The_time_limit_uses_the_injected_clock() => Assert.That(Check(Fractured, clock: new HourlyClock()).Result.Findings.Single().Kind, Is.EqualTo("time-limit"));

    [TestCase(Fractured, "G-single-item 1 3")]
    [TestCase(CycleOfWrites, "G0 1 3")]
    public void An_anomaly_is_reported_unrefined_when_time_runs_short(string history, string expected) => Assert.That(
        InTurn.Named(Check(history, limits: SearchLimits.Default with { Time = TimeSpan.FromDays(1000) }, clock: new HourlyClock()).Anomalies), Is.EqualTo(expected));

    [TestCase(Fractured, "G-single-item 1 3")]
    [TestCase(CycleOfWrites, "G0 1 3")]
    public void An_anomaly_is_reported_unrefined_when_memory_runs_short(string history, string expected)
    {
        var report = Enumerable.Range(1, 100).Select(i => Check(history, limits: SearchLimits.Default with { MemoryBytes = 100 * i })).First(one => !one.Anomalies.IsEmpty);

        Assert.That(InTurn.Named(report.Anomalies), Is.EqualTo(expected));
    }

    [Test]
    public void The_keys_must_be_lists_or_registers() =>
        Assert.That(() => new TransactionChecker((TransactionModel)99), Throws.TypeOf<ArgumentOutOfRangeException>().With.Message.StartsWith("not a model of transactions"));

    private static TransactionReport Check(
        string history, string consistency = "serializable", TransactionOptions? options = null, SearchLimits? limits = null, TimeProvider? clock = null)
    {
        var table = InTurn.Table(history);
        return new TransactionChecker(table.Model, consistency, limits, clock, options).Check(table, CancellationToken.None);
    }

    /// <summary>An hour passes between any two looks at it.</summary>
    private sealed class HourlyClock : TimeProvider
    {
        private long _seconds;

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => _seconds += 3600;
    }
}
