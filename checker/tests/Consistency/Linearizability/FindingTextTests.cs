using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>Everything that is said of small histories that are wrong, each in its own way: what was counted, the finding, and the proof in words.</summary>
internal sealed class FindingTextTests
{
    private const string Long = "a value that is much too long to be told whole";

    private static readonly (string Name, LinearizableModel Model, HistoryBuilder History)[] Cases =
    [
        ("register: unwritten value", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1, node: "n1").Read(2, 2, 3, node: "n2")),
        ("register: unwritten value replaced", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Cas(9, 2, 2, 3)),
        ("register: replaced twice", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Cas(1, 2, 2, 5).Cas(1, 3, 3, 6)),
        ("register: replaces what it made", LinearizableModel.Register(), new HistoryBuilder().Write(7, 0, 1).Cas(1, 2, 2, 5).Cas(2, 1, 3, 6)),
        ("register: future read", LinearizableModel.Register(), new HistoryBuilder().Read(7, 0, 1, node: "n3").Write(7, 2, 3, node: "n1")),
        ("register: stale read", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1, node: "n1").Write(2, 2, 3, node: "n2").Read(1, 4, 5, node: "n3").Read(2, 6, 7)),
        ("register: vanished", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Read(OperationValue.Nil, 2, 3)),
        ("register: no order of replacements", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Read(1, 2, 3).Write(5, 4, 5).Cas(1, 2, 6, 7)),
        ("register: lost write", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Write(2, 2, 3).Write(3, 4, 5).Read(2, 6, 7).Read(2, 8, 9)),
        (
            "register: long values",
            LinearizableModel.Register(),
            new HistoryBuilder().Write(OperationValue.Of(Long + " 1"), 0, 1)
                .Write(OperationValue.Of(Long + " 2"), 2, 3)
                .Read(OperationValue.Of(Long + " 1"), 4, 5)),
        ("register: began as 5", LinearizableModel.Register(5), new HistoryBuilder().Write(1, 0, 1).Read(5, 2, 3)),
        ("register: repeated values", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 20).Write(2, 1, 19).Write(2, 2, 18).Read(1, 3, 4).Read(2, 5, 6).Read(1, 7, 8)),
        ("register: a value of before the repeated ones", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Write(2, 2, 3).Write(2, 4, 5).Read(1, 6, 7)),
        ("register: an early read of a repeated value", LinearizableModel.Register(), new HistoryBuilder().Read(1, 0, 1).Write(1, 2, 3).Write(1, 4, 5)),
        ("register: a foreign function", LinearizableModel.Register(), new HistoryBuilder().Read(OperationValue.Nil, 0, 1).Add("enqueue", "x", 1, 1, 2, 3, OperationType.Ok, null)),
        ("register: no reads", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).Write(2, 2, 3)),
        ("register: no keys", LinearizableModel.Register(), new HistoryBuilder().Add("write", null, 1, 1, 0, 1, OperationType.Ok, null).Add("read", null, default, 3, 2, 3, OperationType.Ok, null)),
        ("set: unwritten element", LinearizableModel.Set(), Set((0, 1, 1), (2, 3, OperationValue.Of(1, 2)))),
        ("set: element twice", LinearizableModel.Set(), Set((0, 1, 1), (2, 3, OperationValue.Of(1, 1)))),
        ("set: reads that do not fit", LinearizableModel.Set(), Set((0, 9, 1), (0, 9, 2), (1, 8, One(1)), (1, 8, One(2)))),
        ("set: stale read", LinearizableModel.Set(), Set((0, 1, 1), (2, 3, One()))),
        ("set: element seen too early", LinearizableModel.Set(), Set((0, 9, One(2)), (1, 2, 1), (3, 8, 2))),
        ("queue: unwritten element", LinearizableModel.Queue(), Queue((1, 0, 1), (-3, 2, 3))),
        ("queue: taken twice", LinearizableModel.Queue(), Queue((1, 0, 1), (-1, 2, 3), (-1, 4, 5))),
        ("queue: taken too early", LinearizableModel.Queue(), Queue((-1, 0, 1), (1, 2, 3))),
        ("queue: out of order", LinearizableModel.Queue(), Queue((1, 0, 1), (2, 2, 3), (-2, 4, 5), (-1, 6, 7))),
        ("queue: never taken", LinearizableModel.Queue(), Queue((1, 0, 1), (2, 2, 3), (-2, 4, 5))),
        ("queue: not empty", LinearizableModel.Queue(), Queue((1, 0, 1), (2, 2, 3), (0, 4, 5), (-1, 6, 7), (-2, 8, 9))),
        ("queue: the same element again", LinearizableModel.Queue(), Queue((1, 0, 1), (1, 2, 3), (2, 4, 5), (-1, 6, 7), (-2, 8, 9))),
        ("unordered queue: not empty", LinearizableModel.UnorderedQueue(), Queue((1, 0, 1), (2, 2, 3), (-2, 4, 5), (0, 6, 7))),
        ("unordered queue: too few", LinearizableModel.UnorderedQueue(), Queue((1, 0, 1), (1, 2, 3), (-1, 4, 5), (-1, 6, 7), (-1, 8, 9))),
        (
            "message group: in disorder",
            LinearizableModel.MessageGroup(),
            new HistoryBuilder().Add("send", "g", 1, 1, 0, 1, OperationType.Ok, null)
                .Add("send", "g", 2, 2, 2, 3, OperationType.Ok, null)
                .Add("receive", "g", default, 2, 4, 5, OperationType.Ok, null)),
        ("texts: unwritten text", LinearizableModel.KeyValue(), Texts(("put", "a", 0, 1), ("get", "b", 2, 3))),
        ("texts: something before a put", LinearizableModel.KeyValue(), Texts(("append", "a", 0, 1), ("put", "b", 2, 3), ("get", "ab", 4, 5))),
        ("texts: reads that do not fit", LinearizableModel.KeyValue(), Texts(("append", "a", 0, 9), ("append", "b", 0, 9), ("append", "c", 0, 9), ("get", "abc", 1, 8), ("get", "bac", 1, 8))),
        ("texts: lost append", LinearizableModel.KeyValue(), Texts(("put", "a", 0, 1), ("append", "b", 2, 3), ("append", "c", 4, 5), ("get", "ac", 6, 7))),
        (
            "counter: too much",
            LinearizableModel.Counter(),
            new HistoryBuilder().Add("add", "c", 5, 5, 0, 1, OperationType.Ok, null)
                .Add("add", "c", -2, -2, 2, 3, OperationType.Ok, null)
                .Add("read", "c", default, 9, 4, 5, OperationType.Ok, null)),
        (
            "counter: a sum of nothing",
            LinearizableModel.Counter(),
            new HistoryBuilder().Add("add", "c", 5, 5, 0, 1, OperationType.Ok, null)
                .Add("add", "c", 2, 2, 2, 3, OperationType.Ok, null)
                .Add("read", "c", default, 2, 4, 5, OperationType.Ok, null)),
        (
            "counter: an odd sum of many even numbers",
            LinearizableModel.Counter(),
            Enumerable.Range(0, 15)
                .Aggregate(
                    new HistoryBuilder(), (builder, _) => builder.Add("add", "c", 2, 2, 0, 100, OperationType.Ok, null))
                .Add("read", "c", default, 15, 101, 102, OperationType.Ok, null)),
        (
            "register: a value of many that were written again",
            LinearizableModel.Register(),
            Enumerable.Range(0, 15)
                .Aggregate(
                    new HistoryBuilder(),
                    (builder, i) => builder.Cas(i == 0 ? OperationValue.Nil : i, i + 1, 2 * i, (2 * i) + 1))
                .Read(3, 101, 102)),
        ("register: a write that failed", LinearizableModel.Register(), new HistoryBuilder().Write(1, 0, 1).FailedWrite(2, 2, 3).UnknownWrite(3, 4, 5).Read(2, 6, 7)),
        (
            "register: a read before its write, and another value between",
            LinearizableModel.Register(),
            new HistoryBuilder().UnknownWrite(1, 0, 1).Read(2, 2, 3).Read(1, 4, 5).UnknownWrite(2, 0, 1).Read(2, 6, 7)),
        (
            "mutex: held twice",
            LinearizableModel.Mutex(),
            new HistoryBuilder().Add("acquire", "m", default, default, 0, 1, OperationType.Ok, null)
                .Add("acquire", "m", default, default, 2, 3, OperationType.Ok, null)),
        ("registers: half of a transaction", LinearizableModel.MultiRegister(0), Transactions("w x 1 w y 1", "r x 1 r y 0")),
        ("registers: unwritten value", LinearizableModel.MultiRegister(0), Transactions("w x 1", "r x 3")),
        ("registers: two groups", LinearizableModel.MultiRegister(0), Transactions("w x 1 w y 1", "w a 4", "r a 4", "r y 1 r x 1", "w x 2", "r x 1")),
    ];

    private static IEnumerable<string> Names => Cases.Select(one => one.Name);

    [TestCaseSource(nameof(Names))]
    public void Finding_text_matches_its_snapshot(string name)
    {
        var (_, model, history) = Cases.Single(one => one.Name == name);
        CheckResult? decided = null;
        var result = new LinearizabilityChecker(model).CheckAndExplain(CallTable.Pair(history.ToHistory()), CancellationToken.None, answer => decided = answer);
        VerifiedText.IsPart("findings", name, VerifiedText.Told(result).Append("as decided: ").Append(VerifiedText.Told(decided!)).Append(result.Explanation?.Text).ToString());
    }

    [Test]
    public void The_picture_matches_its_snapshot() =>
        VerifiedText.Is(
            "stale-read-picture",
            new LinearizabilityChecker().CheckAndExplain(
                CallTable.Pair(Cases.Single(one => one.Name == "register: long values").History.ToHistory()),
                CancellationToken.None).Explanation!.Svg!);

    private static OperationValue One(params OperationValue[] elements) => OperationValue.Of(elements);

    /// <summary>Elements that are added, and lists that are read.</summary>
    private static HistoryBuilder Set(params (int From, int To, OperationValue Value)[] calls) => calls.Aggregate(new HistoryBuilder(), (builder, call) =>
        call.Value.Count < 0
            ? builder.Add("add", "s", call.Value, call.Value, call.From, call.To, OperationType.Ok, null)
            : builder.Add("read", "s", default, call.Value, call.From, call.To, OperationType.Ok, null));

    /// <summary>A number that is put in, its opposite for taking it out, 0 for an empty queue.</summary>
    private static HistoryBuilder Queue(params (int Element, int From, int To)[] calls) => calls.Aggregate(new HistoryBuilder(), (builder, call) => call.Element > 0
        ? builder.Add("enqueue", "q", call.Element, call.Element, call.From, call.To, OperationType.Ok, null)
        : builder.Add("dequeue", "q", default, call.Element == 0 ? OperationValue.Nil : OperationValue.Of(-call.Element), call.From, call.To, OperationType.Ok, null));

    private static HistoryBuilder Texts(params (string Function, string Text, int From, int To)[] calls) => calls.Aggregate(new HistoryBuilder(), (builder, call) =>
        builder.Add(call.Function, "k", call.Function == "get" ? default : OperationValue.Of(call.Text), OperationValue.Of(call.Text), call.From, call.To, OperationType.Ok, null));

    /// <summary>One after the other, each of steps such as <c>w x 1</c>.</summary>
    private static HistoryBuilder Transactions(params string[] transactions)
    {
        var builder = new HistoryBuilder();
        for (var i = 0; i < transactions.Length; i++)
        {
            var steps = transactions[i].Split(' ')
                .Chunk(3)
                .Select(step => OperationValue.Of(
                    OperationValue.Of(step[0]),
                    OperationValue.Of(step[1]),
                    long.Parse(step[2], CultureInfo.InvariantCulture)))
                .ToArray();
            builder.Add("txn", null, OperationValue.Of(steps), OperationValue.Of(steps), 2 * i, (2 * i) + 1, OperationType.Ok, null);
        }

        return builder;
    }
}
