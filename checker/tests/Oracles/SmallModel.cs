using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Oracles;

/// <summary>A linearizable model beside its plain specification, with a way to invent operations of it.</summary>
/// <param name="Name">What its tests are called.</param>
/// <param name="Model">What is tested.</param>
/// <param name="Specification">The same once more, as plainly as it can be said.</param>
/// <param name="Invent">Makes an operation; the number counts down.</param>
internal sealed record SmallModel(string Name, LinearizableModel Model, BruteForce.Specification<string> Specification, Func<Random, int, RandomCalls.Invention> Invent)
{
    /// <summary>Every linearizable model.</summary>
    public static IReadOnlyList<SmallModel> All { get; } =
    [
        new("registers", LinearizableModel.Register(), Specifications.Register, (random, _) => random.Next(4) switch
        {
            0 => Same("write", random.Next(1, 4)),
            1 => Same("cas", OperationValue.Of(random.Next(1, 4), random.Next(1, 4))),
            _ => new("read", OperationValue.Nil, OperationValue.Nil, 1, 2, 3),
        }),
        new("registers-of-unique-values", LinearizableModel.Register(), Specifications.Register, (random, number) => random.Next(2) switch
        {
            0 => Same("write", number),
            _ => new("read", OperationValue.Nil, [OperationValue.Nil, .. Numbers(1, 8)]),
        }),
        new("sets", LinearizableModel.Set(), Specifications.Set, (random, _) => random.Next(4) switch
        {
            0 => Same("add", random.Next(1, 4)),
            1 => Same("remove", random.Next(1, 4)),
            _ => new("read", OperationValue.Nil, Subsets),
        }),
        new("sets-that-only-grow", LinearizableModel.Set(), Specifications.Set, (random, number) => random.Next(2) switch
        {
            0 => Same("add", number % 4),
            _ => new("read", OperationValue.Nil, Subsets),
        }),
        new("growing-sets-of-unique-elements", LinearizableModel.Set(), Specifications.Set, (random, number) => random.Next(2) switch
        {
            0 when number <= 4 => Same("add", number - 1),
            _ => new("read", OperationValue.Nil, Subsets),
        }),
        new("counters", LinearizableModel.Counter(), Specifications.Counter, (random, _) => random.Next(4) switch
        {
            0 => Same("add", random.Next(1, 3)),
            1 => new("incr", OperationValue.Nil, Numbers(1, 12)),
            _ => new("read", OperationValue.Nil, Numbers(0, 12)),
        }),
        new("queues", LinearizableModel.Queue(), Specifications.Queue, (random, _) => random.Next(2) switch
        {
            0 => Same("enqueue", random.Next(1, 4)),
            _ => new("dequeue", OperationValue.Nil, 1, 2, 3, OperationValue.Nil),
        }),
        new("queues-of-unique-elements", LinearizableModel.Queue(), Specifications.Queue, (random, number) => random.Next(2) switch
        {
            0 => Same("enqueue", number),
            _ => new("dequeue", OperationValue.Nil, [.. Numbers(1, 8), OperationValue.Nil]),
        }),
        new("queues-that-are-drained", LinearizableModel.Queue(), Specifications.Queue, (random, number) => random.Next(7) switch
        {
            < 3 => Same("enqueue", number),
            < 5 => new("dequeue", OperationValue.Nil, [.. Numbers(1, 8), OperationValue.Nil]),
            _ => new("drain", OperationValue.Nil, Specifications.Backlogs),
        }),
        new("unordered-queues", LinearizableModel.UnorderedQueue(), Specifications.UnorderedQueue, (random, _) => random.Next(2) switch
        {
            0 => Same("enqueue", random.Next(1, 4)),
            _ => new("dequeue", OperationValue.Nil, 1, 2, 3, OperationValue.Nil),
        }),
        new("unordered-queues-of-unique-elements", LinearizableModel.UnorderedQueue(), Specifications.UnorderedQueue, (random, number) => random.Next(2) switch
        {
            0 => Same("enqueue", number),
            _ => new("dequeue", OperationValue.Nil, [.. Numbers(1, 8), OperationValue.Nil]),
        }),
        new("message-groups", LinearizableModel.MessageGroup(), Specifications.MessageGroup, (random, number) => random.Next(7) switch
        {
            < 3 => Same("send", number),
            < 5 => new("receive", OperationValue.Nil, [.. Numbers(1, 8), OperationValue.Nil]),
            < 6 => Same("delete", random.Next(number, 9)),
            _ => new("drain", OperationValue.Nil, Specifications.Backlogs),
        }),
        new("locks", LinearizableModel.Mutex(), Specifications.Mutex, (random, _) => new(random.Next(2) == 0 ? "acquire" : "release", OperationValue.Nil, OperationValue.Nil)),
        new("key-value-stores", LinearizableModel.KeyValue(), Specifications.KeyValue, (random, _) => random.Next(4) switch
        {
            0 => Same("put", Text("ab", random)),
            1 => Same("append", Text("ab", random)),
            _ => new("get", OperationValue.Nil, [.. Texts("ab", 4).Select(OperationValue.Of)]),
        }),
        new("multi-registers", LinearizableModel.MultiRegister(), Specifications.MultiRegister, (random, _) => random.Next(3) switch
        {
            0 => Transaction(Write("x", random), Write("y", random)),
            1 => Transaction(Write("y", random), Read("x")),
            _ => Transaction(Read("x"), Read("y")),
        }),
    ];

    private static OperationValue[] Subsets => [.. Enumerable.Range(0, 16).Select(bits => OperationValue.Of(Members(bits).ToArray()))];

    public override string ToString() => Name;

    private static OperationValue[] Numbers(int first, int count) => [.. Enumerable.Range(first, count).Select(number => OperationValue.Of(number))];

    private static IEnumerable<OperationValue> Members(int bits) => Enumerable.Range(0, 4).Where(i => (bits & (1 << i)) != 0).Select(i => OperationValue.Of(i));

    private static RandomCalls.Invention Same(string function, OperationValue value) => new(function, value, value);

    private static OperationValue Text(string letters, Random random) => OperationValue.Of(letters[random.Next(letters.Length)].ToString());

    private static IEnumerable<string> Texts(string letters, int length) =>
        length == 0 ? [""] : Texts(letters, length - 1).SelectMany(text => letters.Select(letter => letter + text).Append(text)).Distinct();

    private static (string Step, string Key, OperationValue[] Values) Write(string key, Random random) => ("w", key, [OperationValue.Of(random.Next(1, 3))]);

    private static (string Step, string Key, OperationValue[] Values) Read(string key) => ("r", key, [OperationValue.Nil, 1, 2]);

    private static RandomCalls.Invention Transaction((string Step, string Key, OperationValue[] Values) first, (string Step, string Key, OperationValue[] Values) second)
    {
        OperationValue Step((string Step, string Key, OperationValue[] Values) step, OperationValue value) =>
            OperationValue.Of(OperationValue.Of(step.Step), OperationValue.Of(step.Key), value);
        OperationValue[] answers = [.. first.Values.SelectMany(one => second.Values.Select(two => OperationValue.Of(Step(first, one), Step(second, two))))];
        return new RandomCalls.Invention("txn", answers[0], answers);
    }
}
