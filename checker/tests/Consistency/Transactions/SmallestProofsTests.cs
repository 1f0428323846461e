using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>What becomes of anomalies that name too much, too little or something else, where serializability was asked for.</summary>
public sealed class SmallestProofsTests
{
    [Test]
    public void A_smaller_anomaly_within_the_only_one_comes_first() =>
        Assert.That(Prove("w x 1; r y 1; r z 7 | w y 1; r x 1", Claim("G1c", 1, 3)), Is.EqualTo("garbage-read 1, G1c 1 3"));

    [Test]
    public void An_anomaly_that_is_not_found_again_gives_way_to_one_against_the_same_model() =>
        Assert.That(Prove("w x 1; r y 1 | w y 1; r x 1 | w z 1; r z nil", Claim("G1b", 1, 3, 5)), Is.EqualTo("G1c 1 3"));

    [Test]
    public void Or_else_to_one_against_the_model_that_was_asked_for() =>
        Assert.That(Prove("r x nil; w y 1 | r y nil; w x 1 | w z 1", Claim("G1b", 1, 3, 5)), Is.EqualTo("G2-item 1 3"));

    [Test]
    public void Or_else_it_stays_as_it_is() => Assert.That(Prove("w x 1 | r x 1 | r x 1", Claim("G1b", 3)), Is.EqualTo("G1b 3"));

    [Test]
    public void The_same_anomaly_is_told_once() => Assert.That(Prove("w x 1; r y 1 | w y 1; r x 1", Claim("G1c", 1, 3), Claim("G1c", 3, 1)), Is.EqualTo("G1c 1 3"));

    [Test]
    public void Among_thousands_the_witness_is_looked_for_next_to_each_that_is_named()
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
