using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>What becomes of anomalies that name too much, too little or something else, where serializability was asked for.</summary>
internal sealed class SmallestProofsTests
{
    [Test]
    public void A_smaller_anomaly_nested_in_the_only_anomaly_is_listed_first() =>
        Assert.That(Prove("w x 1; r y 1; r z 7 | w y 1; r x 1", Claim("G1c", 1, 3)), Is.EqualTo("garbage-read 1, G1c 1 3"));

    [Test]
    public void An_unreproduced_anomaly_is_replaced_by_one_that_violates_the_same_model() =>
        Assert.That(Prove("w x 1; r y 1 | w y 1; r x 1 | w z 1; r z nil", Claim("G1b", 1, 3, 5)), Is.EqualTo("G1c 1 3"));

    [Test]
    public void An_unreproduced_anomaly_falls_back_to_one_that_violates_the_requested_model() =>
        Assert.That(Prove("r x nil; w y 1 | r y nil; w x 1 | w z 1", Claim("G1b", 1, 3, 5)), Is.EqualTo("G2-item 1 3"));

    [Test]
    public void An_unreproduced_anomaly_without_a_replacement_is_kept() => Assert.That(Prove("w x 1 | r x 1 | r x 1", Claim("G1b", 3)), Is.EqualTo("G1b 3"));

    [Test]
    public void Duplicate_anomalies_are_reported_once() => Assert.That(Prove("w x 1; r y 1 | w y 1; r x 1", Claim("G1c", 1, 3), Claim("G1c", 3, 1)), Is.EqualTo("G1c 1 3"));

    [Test]
    public void In_a_large_history_witnesses_are_searched_near_the_named_transactions()
    {
        var others = InTurn.Times(1100, _ => "r x []");
        var history = $"{others} | append x 1; append y 1 | {others} | append x 2; append y 2 | r x [1 2]; r y [2 1]";

        Assert.That(Prove(history, Claim("G0", 2201, 4403)), Is.EqualTo("G0 2201 4403 4405"));
    }

    private static Anomaly Claim(string name, params long[] operations) => new(name, "", "") { Operations = [.. operations] };

    private static string Prove(string history, params Anomaly[] anomalies) => InTurn.Named(
        new SmallestProofs(InTurn.Index(history), name => InTurn.ForbiddenBy(ConsistencyModels.Opposing(name)!.Name), InTurn.AnalysisOf, InTurn.Budget())
            .Of(anomalies, InTurn.ForbiddenBy("serializable")));
}
