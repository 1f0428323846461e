using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Tests.Rehearsals;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

/// <summary>A short run of one workload by one client on a correct store in memory. Every operation takes a second.</summary>
internal sealed class WitnessRun(WorkloadKind kind)
{
    private const int Operations = 150;
    private const int Milliseconds = 1_000;

    private readonly MemoryRedis _server = new();
    private readonly List<Operation> _history = [];

    /// <summary>Which requests the store refuses without executing them.</summary>
    public Func<RequestKind, bool> Refuses { get; init; } = _ => false;

    public SetupResult Setup { get; init; } = SetupResult.Ready;

    public ImmutableArray<string> Dropped { get; init; } = [];

    public bool IsRequested { get; init; } = true;

    /// <summary>Every command that an operation named.</summary>
    public HashSet<string> Declared { get; } = new(StringComparer.Ordinal);

    /// <summary>Every Redis command that reached the store.</summary>
    public IEnumerable<string> Sent => _server.Commands;

    public async Task<RunVerdict> JudgeAsync()
    {
        MixedWorkload? workload = null;
        var spied = kind with { Create = tools => workload = kind.Create(tools) };
        using var mix = new Mix([spied], 7, _ => Connect()) { IsRequested = IsRequested };
        var hunt = new WitnessHunt(workload!.Witnesses.Select(witness => (workload, witness)));
        await using var client = mix.Over(Connect(), (separate, _) => Rehearsal.Open(separate, Connect));
        for (var i = 0; i < Operations; i++)
        {
            var slot = new OperationSlot(_history.Count, 0, 0) { IsCoolDown = true };
            var hunted = hunt.TryNext(slot, _ => true);
            if (hunted is not null)
                workload.Invoked(hunted, slot);
            await InvokeAsync(hunted ?? mix.Next(slot));
        }

        var finalReads = new RunEvent(_server.Now * 1_000_000, RunEventKind.FinalReads, "final-reads", [], null);
        foreach (var read in mix.ReadEverything())
            await InvokeAsync(read);
        var results = ImmutableSortedDictionary<string, SetupResult>.Empty.Add(kind.Name, Setup);
        var run = new RunRecord
        {
            History = new History(_history),
            Nodes = ["n1"],
            Timeline = [Note(new ClientsSetUp(results)), .. Dropped.Select(command => Note(new RequestDropped(command))), finalReads],
        };
        return RunVerdict.Judge(run, mix.Checkers, CancellationToken.None);

        async Task InvokeAsync(Invocation invocation)
        {
            Declared.UnionWith(mix.KindOf(invocation).Commands);
            Record(OperationType.Invoke, invocation, invocation.Value);
            var completion = Refuses(mix.KindOf(invocation))
                ? new Completion(OperationType.Fail, invocation.Value, "ERR refused")
                : await client.InvokeAsync(invocation, CancellationToken.None);
            _server.Now += Milliseconds;
            Record(completion.Type, invocation, completion.Value);
            mix.Completed(invocation, completion);
            hunt.Completed(workload, invocation, completion with { Latency = TimeSpan.FromMilliseconds(Milliseconds) });
            _server.Now++;
        }
    }

    private static RunEvent Note(EventData data) => RunEvent.Of(0, RunEventKind.Note, "note", [], data);

    private IRedisClient Connect() => new SteadyConnection(_server);

    private void Record(OperationType type, Invocation invocation, OperationValue value) => _history.Add(new Operation
    {
        Index = _history.Count,
        Time = _server.Now * 1_000_000,
        Process = 0,
        Type = type,
        Function = invocation.Function,
        Key = invocation.Key,
        Value = value,
        Node = "n1",
    });
}
