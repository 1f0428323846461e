using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class CallTableTests
{
    [TestCase("read", 5, null, null)]
    [TestCase("write", 5, null, 5)]
    [TestCase("dequeue", null, 7, 7)]
    public void A_call_takes_its_value_from_the_completion_unless_it_is_a_command(string function, int? asked, int? answered, int? expected)
    {
        var table = CallTable.Pair(new HistoryBuilder().Add(function, "x", Value(asked), Value(answered), 0, 1, OperationType.Ok, null).ToHistory());
        Assert.That(table[0].Value, Is.EqualTo(Value(expected)));
    }

    [Test]
    public void A_command_that_completes_with_another_value_is_malformed() => Assert.That(
        () => CallTable.Pair(new HistoryBuilder().Add("write", "x", 1, 2, 0, 1, OperationType.Ok, null).ToHistory()),
        Throws.TypeOf<MalformedHistoryException>().With.Message.Contains("a write of 1 completes with 2"));

    [Test]
    public void A_completion_on_another_key_is_malformed()
    {
        var history = new HistoryBuilder().Read(1, 0, 1).ToHistory();
        Assert.That(() => CallTable.Pair([history[0], history[1] with { Key = "y" }]), Throws.TypeOf<MalformedHistoryException>().With.Message.Contains("on key x"));
    }

    [Test]
    public void A_completion_is_joined_to_its_invocation()
    {
        var table = CallTable.Pair([Event(0, 1, OperationType.Invoke, "read"), Event(1, 2, OperationType.Invoke, "write", 5), Event(2, 1, OperationType.Ok, "read", 5)]);
        Assert.Multiple(() =>
        {
            Assert.That(table.Count, Is.EqualTo(2));
            Assert.That(table[0], Has.Property(nameof(Call.Outcome)).EqualTo(OperationType.Ok).And.Property(nameof(Call.Start)).EqualTo(0).And.Property(nameof(Call.End)).EqualTo(2));
            Assert.That(table[0].Value, Is.EqualTo(OperationValue.Of(5)));
            Assert.That(table[1], Has.Property(nameof(Call.Outcome)).EqualTo(OperationType.Info).And.Property(nameof(Call.End)).EqualTo(Call.Never));
            Assert.That(table[1].Index, Is.EqualTo(1));
        });
    }

    [Test]
    public void An_indeterminate_call_keeps_the_value_of_its_invocation()
    {
        var table = CallTable.Pair([Event(0, 1, OperationType.Invoke, "write", 5), Event(1, 1, OperationType.Info, "write", 6)]);
        Assert.That(table[0].Value, Is.EqualTo(OperationValue.Of(5)));
    }

    [Test]
    public void A_process_cannot_invoke_twice() =>
        Assert.That(() => CallTable.Pair([Event(0, 1, OperationType.Invoke, "read"), Event(1, 1, OperationType.Invoke, "read")]), Throws.TypeOf<MalformedHistoryException>());

    [Test]
    public void A_completion_needs_an_invocation() =>
        Assert.That(() => CallTable.Pair([Event(0, 1, OperationType.Ok, "read")]), Throws.TypeOf<MalformedHistoryException>());

    [Test]
    public void A_completion_needs_the_function_that_was_invoked() =>
        Assert.That(() => CallTable.Pair([Event(0, 1, OperationType.Invoke, "read"), Event(1, 1, OperationType.Ok, "write")]), Throws.TypeOf<MalformedHistoryException>());

    [TestCase(OperationType.Invoke, "operation 1: process 7 invokes an operation before its previous one has completed")]
    [TestCase(OperationType.Ok, "operation 1: process 7 invoked read and completes write")]
    public void An_event_that_cannot_follow_the_invocation_is_rejected_with_the_reason(OperationType type, string message) =>
        Assert.That(() => CallTable.Pair([Event(0, 7, OperationType.Invoke, "read"), Event(1, 7, type, "write")]), Throws.Exception.With.Message.EqualTo(message));

    [Test]
    public void A_completion_need_not_repeat_the_key_and_gives_the_call_its_index()
    {
        var call = CallTable.Pair([Event(5, 1, OperationType.Invoke, "read"), Event(0, 1, OperationType.Ok, "read") with { Key = null }])[0];
        Assert.That((call.Key, call.Index), Is.EqualTo(("x", 0L)));
    }

    [Test]
    public void A_transaction_that_completes_without_its_reads_is_indeterminate()
    {
        var steps = OperationValue.Parse("[[:r 1 nil]]");
        var call = CallTable.Pair([Event(0, 1, OperationType.Invoke, "txn") with { Value = steps }, Event(1, 1, OperationType.Ok, "txn")])[0];

        Assert.That((call.Outcome, call.Value, call.End), Is.EqualTo((OperationType.Info, steps, Call.Never)));
    }

    [Test]
    public void A_multi_key_read_must_complete_with_the_same_keys()
    {
        var history = new HistoryBuilder().Add("read", null, OperationValue.Parse("[[:x nil]]"), OperationValue.Parse("[[:y 1]]"), 0, 1, OperationType.Ok, null);
        Assert.That(() => CallTable.Pair(history.ToHistory()), Throws.TypeOf<MalformedHistoryException>());
    }

    [Test]
    public void A_completion_without_an_invocation_is_a_call_only_if_real_time_is_not_needed()
    {
        var table = new CallTable(HistoryNeeds.OnlyProcess) { Event(0, 1, OperationType.Ok, "read", 5), Event(1, 1, OperationType.Ok, "read", 6) };

        Assert.That((table.Count, table[0].Precedes(table[1]), table[0].Precedes(table[0])), Is.EqualTo((2, true, false)));
        Assert.That(() => new CallTable(HistoryNeeds.All).Add(Event(0, 1, OperationType.Ok, "read")), Throws.TypeOf<MalformedHistoryException>());
    }

    [Test]
    public void A_whole_call_is_two_events()
    {
        var call = CallTable.Pair(new HistoryBuilder().Write(1, 2, 3, node: "n1").ToHistory())[0];
        var table = new CallTable { call };

        Assert.That((table[0], table.EventCount), Is.EqualTo((call, 2)));
    }

    private static Operation Event(int index, int process, OperationType type, string function, long? value = null) => new()
    {
        Index = index,
        Time = index,
        Process = process,
        Type = type,
        Function = function,
        Key = "x",
        Value = value is { } number ? OperationValue.Of(number) : OperationValue.Nil,
    };

    private static OperationValue Value(int? number) => number is { } value ? value : OperationValue.Nil;
}
