using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes.Collisions;

/// <summary>Sends the rounds of a workload to a store in memory, and records the history.</summary>
internal sealed class RoundDriver : IDisposable
{
    private readonly CanaryCodec _codec = new(1);
    private readonly ImmutableArray<Avoidance> _avoid;
    private readonly ImmutableArray<RaceFile> _races;
    private readonly MixPart _part;

    public RoundDriver(string workload, params ImmutableArray<Avoidance> avoid)
        : this(workload, [], avoid)
    {
    }

    public RoundDriver(string workload, ImmutableArray<RaceFile> races, ImmutableArray<Avoidance> avoid)
    {
        var kind = WorkloadCatalogue.Find(workload)[0];
        var tools = new WorkloadTools(kind, new SeededRandom(1), _codec);
        (_avoid, _races, _part) = (avoid, races, new MixPart(kind, kind.Create(tools)));
        Rounds = new Rounds(_part.Workload, tools, avoid, races);
    }

    public Rounds Rounds { get; }

    public List<Operation> History { get; } = [];

    /// <summary>Whether the second request of a pair is sent before the first has its reply.</summary>
    public bool Overlaps { get; init; } = true;

    public Predicate<Invocation> Fails { get; init; } = _ => false;

    private RunRecord Record => new() { History = new History(History) };

    private OperationSlot Slot => new(History.Count, 0, 0);

    /// <param name="answer">Gives the replies to one request, or to the two of a pair.</param>
    public void Run(int turns, Func<Invocation[], OperationValue[]> answer)
    {
        for (var turn = 0; turn < turns; turn++)
        {
            var first = Rounds.TryNext(Slot, _ => true)!;
            Add(0, OperationType.Invoke, first, first.Value);
            var second = first.Rival?.Invoke(Slot);
            var replies = answer(second is null ? [first] : [first, second]);
            if (!Overlaps)
                Complete(0, first, replies[0]);
            if (second is not null)
                Add(1, OperationType.Invoke, second, second.Value);
            if (Overlaps)
                Complete(0, first, replies[0]);
            if (second is not null)
                Complete(1, second, replies[1]);
        }
    }

    public CheckResult CheckModel() => _part.Workload.Checkers[0].Check(Record, CancellationToken.None);

    public CheckResult CountCollisions() =>
        new CollisionChecker([_part], _avoid, _races, isDense: true).Check(Record, CancellationToken.None);

    public void Dispose() => _codec.Dispose();

    private void Complete(int process, Invocation invocation, OperationValue reply)
    {
        var type = Fails(invocation) ? OperationType.Fail : OperationType.Ok;
        Add(process, type, invocation, reply);
        Rounds.Completed(invocation, new Completion(type, reply));
    }

    private void Add(int process, OperationType type, Invocation invocation, OperationValue value) =>
        History.Add(new Operation
        {
            Index = History.Count,
            Time = History.Count * 1_000L,
            Process = process,
            Type = type,
            Function = invocation.Function,
            Key = invocation.Key,
            Value = value,
        });
}
