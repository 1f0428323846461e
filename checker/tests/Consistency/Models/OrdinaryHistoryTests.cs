using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>Independent keys, initial values, and names and values as other tools write them.</summary>
internal sealed class OrdinaryHistoryTests
{
    [TestCase("list-append", "txn/x [[:append a 1]]; txn/y [[:r a nil]] -> [[:r a []]]")]
    [TestCase("rw-register", "txn/x [[:w a 1]]; txn/y [[:w a 1]]; txn/y [[:r a nil]] -> [[:r a 1]]")]
    [TestCase("multi-register", "txn/x [[:w a 1]]; txn/y [[:r a nil]]")]
    [TestCase("bank", "read/x [[a 1]]; read/y [[a 2]]")]
    [TestCase("bank-balances", "read/x [[a 1] [b 1]]; transfer/y [a b 1]; read/x [[a 1] [b 1]]")]
    [TestCase("unique-ids", "generate/x nil -> 1; generate/y nil -> 1")]
    [TestCase("kafka", "send/x [[:send k [0 a]]]; send/y [[:send k [0 b]]]; poll/x [[:poll {k [[0 a]]}]]; poll/y [[:poll {k [[0 b]]}]]")]
    public void Independent_keys_share_nothing(string model, string history)
    {
        Assert.That(CallScript.Check(model, history).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(CallScript.Check(model, history.Replace("/y", "/x")).Verdict, Is.Not.EqualTo(Verdict.Valid));
    }

    [Test]
    public void An_anomaly_names_its_independent_key() => Assert.That(
        CallScript.Told("list-append", "txn/x [[:append a 1]]; txn/y [[:r a nil]] -> [[:r a [1]]]"), Does.Contain("key y: "));

    [TestCase("rw-register", "txn [[:r a nil] [:w a 1]] -> [[:r a 5] [:w a 1]]", Verdict.Valid)]
    [TestCase("long-fork", "txn [[:r a nil]] -> [[:r a 5]]", Verdict.Valid)]
    [TestCase("rw-register", "txn [[:w a 1]]; txn [[:r a nil]] -> [[:r a 5]]", Verdict.Invalid)]
    [TestCase("rw-register", "txn [[:r a nil]]", Verdict.Invalid)]
    [TestCase("rw-register", "txn [[:w a 1]]; txn [[:w a 5]]; txn [[:r a nil]] -> [[:r a 5]]", Verdict.Unknown)]
    [TestCase("counter", "add 1; read 6", Verdict.Valid)]
    [TestCase("counter", "add 1; read 1", Verdict.Invalid)]
    [TestCase("counter-bounds", "add 1; read 6", Verdict.Valid)]
    [TestCase("counter-bounds", "add 1; read 1", Verdict.Invalid)]
    [TestCase("bank-balances", "transfer [a b 1]; read [[a 4] [b 6]]", Verdict.Valid)]
    [TestCase("bank-balances", "transfer [a b 1]; read [[a 5] [b 5]]", Verdict.Invalid)]
    public void Keys_begin_with_the_initial_value(string model, string history, Verdict expected) =>
        Assert.That(CallScript.Check(model, history, new CheckRequest { Initial = 5 }).Verdict, Is.EqualTo(expected));

    [TestCase("set-full", "broadcast 1; read []; read [1]", Verdict.Valid)]
    [TestCase("set-full", "broadcast 1; read [1]; read []", Verdict.Invalid)]
    [TestCase("set-full", "add 1; read []; read [1]", Verdict.Invalid)]
    [TestCase("set", "broadcast 1; read [1]", Verdict.Valid)]
    [TestCase("set", "broadcast 1; read []", Verdict.Invalid)]
    public void A_broadcast_is_an_add_that_may_arrive_late(string model, string history, Verdict expected) =>
        Assert.That(CallScript.Check(model, history).Verdict, Is.EqualTo(expected));

    [Test]
    public void A_late_broadcast_is_stale_if_linearizability_is_asked_for() => Assert.That(
        CallScript.Check("set-full", "broadcast 1; read []; read [1]", new CheckRequest { Consistency = "linearizable" }).Verdict,
        Is.EqualTo(Verdict.Invalid));

    [TestCase("write 1; cas [1 2]", Verdict.Valid)]
    [TestCase("write 1; cas [3 2]", Verdict.Invalid)]
    [TestCase("write 1; cas! [1 2]; cas? [1 2]", Verdict.Unknown)]
    public void Only_a_successful_cas_is_an_observation(string history, Verdict expected) =>
        Assert.That(CallScript.Check("register", history).Verdict, Is.EqualTo(expected));

    [TestCase("register", "write 4; read \"4\"")]
    [TestCase("set", "add 4; read [\"4\"]")]
    [TestCase("set-full", "add 4; read [\"4\"]")]
    [TestCase("queue", "enqueue 4; dequeue nil -> \"4\"")]
    [TestCase("total-queue", "enqueue 4; dequeue nil -> \"4\"")]
    [TestCase("rw-register", "txn [[:w a 4]]; txn [[:r a nil]] -> [[:r a \"4\"]]")]
    [TestCase("list-append", "txn [[:append a 4]]; txn [[:r a nil]] -> [[:r a [\"4\"]]]")]
    public void A_text_that_looks_like_a_number_is_quoted(string model, string history) =>
        Assert.That(CallScript.Check(model, history).Findings.Select(finding => finding.Message), Has.Some.Contains("\"4\""));

    [TestCase("[\"a b\" c \"nil\" nil \":k\" :k]", "[\"a b\" c \"nil\" nil \":k\" :k]")]
    [TestCase("\"a\\nb\\u001b\"", "a\\u000ab\\u001b")]
    public void Different_values_are_shown_differently(string value, string shown) =>
        Assert.That(CallText.OfValue(OperationValue.Parse(value)), Is.EqualTo(shown));
}
