using System.Text;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

internal sealed class WrittenValuesOfHistoryTests
{
    [TestCase(null, 0L, null)]
    [TestCase(2L, 2L, 3L)]
    public void A_value_belongs_to_the_call_named_by_its_canary_or_else_to_its_first_write(long? named, long invoked, long? acknowledged)
    {
        var value = Of(new HistoryBuilder().UnknownWrite(OperationValue.Of("v"), 0, 1).Write(OperationValue.Of("v"), 2, 3), Written("v", named)).All.Single();

        Assert.That((value.Invoked, value.Acknowledged), Is.EqualTo((invoked, acknowledged)));
    }

    [Test]
    public void A_transaction_did_not_write_what_it_read()
    {
        static OperationValue Step(string function, string value) => OperationValue.Of(OperationValue.Of(function), OperationValue.Of("x"), OperationValue.Of(value));
        var steps = OperationValue.Of(Step("r", "old"), Step("w", "new"));

        var values = Of(new HistoryBuilder().Add(FunctionName.Txn, null, steps, steps, 0, 1, OperationType.Ok, null), Written("old"), Written("new"));

        Assert.That(values.All.Select(value => value.Invoked), Is.EqualTo(new long?[] { null, 0 }));
    }

    [Test]
    public void Canaries_supply_the_operations_when_the_history_is_malformed() =>
        Assert.That(Of(new HistoryBuilder().Write(OperationValue.Of("v"), 1, 0), Written("v", 7)).OperationsOfKey("x"), Is.EqualTo([7L]));

    [Test]
    public void The_last_eight_writes_of_a_key_are_named() =>
        Assert.That(Of(new HistoryBuilder(), [.. Enumerable.Range(0, 10).Select(i => Written($"{i}", 9 - i))]).OperationsOfKey("x"), Is.EqualTo(Enumerable.Range(2, 8)));

    [TestCase(35, true)]
    [TestCase(36, false)]
    public void Short_values_end_at_35_bytes(int length, bool isShort)
    {
        var text = new string('v', length);

        Assert.That(Of(new HistoryBuilder().Write(OperationValue.Of(text), 0, 1)).IsShort("x", Encoding.ASCII.GetBytes(text)), Is.EqualTo(isShort));
    }

    [Test]
    public void A_value_at_the_start_of_a_row_is_found_for_any_number_of_value_lengths([Values(1, 5)] int lengths)
    {
        var values = Of(new HistoryBuilder(), [.. Enumerable.Range(0, lengths).Select(i => Written(new string((char)('a' + i), 2 + i), i))]);

        Assert.That(values.Find("x", "aa--"u8)?.Invoked, Is.Zero);
    }

    [TestCase("bbaa")]
    [TestCase("-bbaa")]
    public void A_row_with_two_values_matches_the_one_at_its_start(string held) =>
        Assert.That(Of(new HistoryBuilder(), Written("aa", 0), Written("bb", 1)).Find("x", Encoding.ASCII.GetBytes(held))?.Invoked, Is.EqualTo(1));

    [TestCase(0, 0)]
    [TestCase(15, 0)]
    [TestCase(16, 1)]
    public void An_entry_is_traced_to_values_of_sixteen_bytes_and_more(int length, int found)
    {
        var canary = Written("0123456789abcdef"[..length]);
        using var keys = Sketch.Keys();

        Assert.That(new Origins(keys, Of(new HistoryBuilder(), canary)).Of(Sketch.At(5, data: Sealer.Proposal(1, canary.Value.Span))), Has.Exactly(found).Items);
    }

    private static Canary Written(string value, long? operation = null) => new(Phase.Phase0, "x", Encoding.ASCII.GetBytes(value), Acked: true) { Operation = operation };

    private static WrittenValues Of(HistoryBuilder history, params Canary[] canaries) => WrittenValues.In(history.ToRun() with { Canaries = [.. canaries] });
}
