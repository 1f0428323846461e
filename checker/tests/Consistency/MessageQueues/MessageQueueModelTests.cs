using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.MessageQueues;

internal sealed class MessageQueueModelTests
{
    private static readonly int Histories = Thoroughness.Of(100_000);

    private readonly List<Operation> _history = [];

    [SetUp]
    public void Clear() => _history.Clear();

    [TestCase("a1 a2 b3", "r3 r1 r1 d1 r2 d2 d3", "[]", Verdict.Valid, TestName = "A message comes until it is deleted, and holds up only its own group")]
    [TestCase("a1 a2 b3", "r1 d1", "[3 2]", Verdict.Valid, TestName = "A drain takes groups in any order")]
    [TestCase("a1", "r1 d1 r1", "[1]", Verdict.Invalid, TestName = "What was deleted comes never again")]
    [TestCase("a1 a2", "r2", "[1 2]", Verdict.Invalid, TestName = "No message overtakes another of its group")]
    [TestCase("a1 a2", "r1 r2", "[1 2]", Verdict.Invalid, TestName = "Not even while somebody has that")]
    [TestCase("a1 a2", "", "[2 1]", Verdict.Invalid, TestName = "A drain keeps the order of a group")]
    [TestCase("a1 b2", "r1 d1", "[]", Verdict.Invalid, TestName = "What nobody deleted is there in the end")]
    [TestCase("a1", "r2", "[1]", Verdict.Invalid, TestName = "What nobody sent is not received")]
    public void Each_message_group_is_checked_separately(string sent, string steps, string left, Verdict expected)
    {
        foreach (var message in sent.Split(' '))
            Call("m1", FunctionName.Send, OperationType.Ok, $"[{message[0]} {message[1..]}]");
        foreach (var step in steps.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            Call("m1", step[0] == 'r' ? FunctionName.Receive : FunctionName.Delete, OperationType.Ok, step[1..]);
        Call("m1", FunctionName.Drain, OperationType.Ok, left);

        Assert.That(Judge().Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void Queues_are_checked_independently()
    {
        Call("m1", FunctionName.Send, OperationType.Ok, "[a 1]");
        Call("m2", FunctionName.Send, OperationType.Ok, "[a 2]");
        Call("m2", FunctionName.Drain, OperationType.Ok, "[2]");
        Call("m1", FunctionName.Drain, OperationType.Ok, "[1]");

        Assert.That(Judge().Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase("[]", Verdict.Valid)]
    [TestCase("[1]", Verdict.Valid)]
    public void A_deletion_of_unknown_outcome_may_have_happened(string left, Verdict expected)
    {
        Call("m1", FunctionName.Send, OperationType.Ok, "[a 1]");
        Call("m1", FunctionName.Receive, OperationType.Ok, "1");
        Call("m1", FunctionName.Delete, OperationType.Info, "1");
        Call("m1", FunctionName.Drain, OperationType.Ok, left);

        Assert.That(Judge().Verdict, Is.EqualTo(expected));
    }

    /// <summary>Messages of even numbers are of one group, the others of another.</summary>
    [Test]
    [Category("Slow")]
    public void The_message_queue_model_agrees_with_brute_force_on_each_group()
    {
        var counts = new int[3];
        var disagreement = Enumerable.Range(0, Histories).AsParallel().Select(seed =>
        {
            var events = new RandomCalls(new Random(seed), Queue, Invent) { MaxCalls = 9 }.Make();
            var calls = CallTable.Pair(events).ToArray();
            var expected = Enumerable.Range(0, 2).All(group => BruteForce.IsLinearizable([.. calls.SelectMany(call => PartOf(call, group))], "", Specifications.MessageGroup))
                ? Verdict.Valid
                : Verdict.Invalid;
            Interlocked.Increment(ref counts[(int)expected]);
            var result = Judge(events);
            return result.Verdict == expected || (result.Verdict == Verdict.Unknown && result.Looked["reads"] == 0)
                ? null
                : $"seed {seed}, expected {expected}, got {result.Verdict}:\n{string.Join('\n', events)}";
        }).FirstOrDefault(text => text is not null);

        Assert.That(disagreement, Is.Null);
        Assert.That(counts.Count(count => count > Histories / 5), Is.EqualTo(2), string.Join(' ', counts));
    }

    private static RandomCalls.Invention Invent(Random random, int number) => random.Next(8) switch
    {
        < 4 => Told(FunctionName.Send, OperationValue.Of(number % 2, number)),
        < 6 => new(FunctionName.Receive, OperationValue.Nil, [.. Enumerable.Range(1, 9).Select(message => OperationValue.Of(message)), OperationValue.Nil]),
        < 7 => Told(FunctionName.Delete, random.Next(number, 10)),
        _ => new(FunctionName.Drain, OperationValue.Nil, Specifications.Backlogs),
    };

    private static RandomCalls.Invention Told(string function, OperationValue value) => new(function, value, value);

    /// <summary>A queue with all its groups; makes histories.</summary>
    private static IEnumerable<string> Queue(string state, Call call)
    {
        var messages = state.Length == 0 ? [] : state.Split(',');
        return call.Function switch
        {
            FunctionName.Send => [string.Join(',', messages.Append($"{call.Value[1]}"))],
            FunctionName.Receive when call.Value.IsNil => [state],
            FunctionName.Receive => messages.FirstOrDefault(message => message[0] % 2 == $"{call.Value}"[0] % 2) == $"{call.Value}" ? [state] : [],
            FunctionName.Delete => [string.Join(',', messages.Where(message => message != $"{call.Value}"))],
            _ => string.Join(',', Enumerable.Range(0, call.Value.Count).Select(i => $"{call.Value[i]}")) == state ? [""] : [],
        };
    }

    private static IEnumerable<Call> PartOf(Call call, int group)
    {
        bool IsOf(OperationValue message) => message.Integer % 2 == group;
        if (call.Function == FunctionName.Send)
            return call.Value[0].Integer == group ? [call with { Value = call.Value[1] }] : [];
        if (call.Function == FunctionName.Drain && call.IsOk)
            return [call with { Value = OperationValue.Of([.. Enumerable.Range(0, call.Value.Count).Select(i => call.Value[i]).Where(IsOf)]) }];
        return call.Function == FunctionName.Drain || IsOf(call.Value) ? [call] : [];
    }

    private static CheckResult Judge(IEnumerable<Operation> events) =>
        new ModelChecker("messages", "message-queue").Check(
            new RunRecord { History = new History([.. events]) }, CancellationToken.None);

    private void Call(string queue, string function, OperationType outcome, string value)
    {
        Record(OperationType.Invoke, function is FunctionName.Receive or FunctionName.Drain ? OperationValue.Nil : OperationValue.Parse(value));
        Record(outcome, OperationValue.Parse(value));

        void Record(OperationType type, OperationValue recorded) =>
            _history.Add(new Operation { Index = _history.Count, Time = _history.Count, Process = _history.Count / 2, Type = type, Function = function, Key = queue, Value = recorded });
    }

    private CheckResult Judge() => Judge(_history);
}
