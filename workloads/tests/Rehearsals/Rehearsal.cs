using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Dynamo;
using Elastickv.Jepsen.Workloads.DynamoModel;
using Elastickv.Jepsen.Workloads.KeyParts;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.RawKv;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.S3;
using Elastickv.Jepsen.Workloads.Services;
using Elastickv.Jepsen.Workloads.Sqs;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>
/// A run of workloads on a store in memory, judged as a real one is: operations of many processes overlap, some are never answered, and everything is read in the
/// end from every node.
/// </summary>
internal sealed class Rehearsal
{
    private const int Workers = 9;

    /// <summary>While nothing goes wrong an operation is over before many others begin.</summary>
    private const int QuietWorkers = 3;
    private const int Operations = 2_000;
    private const int MillisecondsPerOperation = 10;
    private static readonly ImmutableArray<string> Nodes = ["n1", "n2", "n3"];

    private readonly SeededRandom _random;
    private readonly MemoryRedis _server;
    private readonly LateCommands _late;
    private readonly Mix _mix;
    private readonly Action<Operation> _record;
    private readonly IClient?[] _clients;
    private readonly int[] _processes;
    private readonly (Invocation Invocation, Func<Task<Completion>> Finish)?[] _open;
    private int _lastProcess;
    private int _events;

    private Rehearsal(ImmutableArray<WorkloadKind> kinds, MemoryRedis server, ulong seed, ValueForm? form, int workers, Action<Operation> record)
    {
        _record = record;
        _clients = new IClient?[workers];
        _processes = [.. Enumerable.Range(0, workers)];
        _open = new (Invocation, Func<Task<Completion>>)?[workers];
        _lastProcess = workers - 1;
        _random = new SeededRandom(seed);
        _server = server;
        _late = new LateCommands(_random);
        _mix = new Mix(kinds, seed, _ => throw new NotSupportedException(), form);
    }

    /// <summary>
    /// The workloads that are judged by their history. That of <c>key-parts</c> only says what to look for on the
    /// disks.
    /// </summary>
    public static IEnumerable<WorkloadKind> Kinds => WorkloadCatalogue.All.Where(kind => kind != KeyPartsWorkload.Kind);

    public static Task<RehearsalResult> RunAsync(MemoryRedis server, ulong seed, params ImmutableArray<WorkloadKind> kinds) => RunAsync(server, seed, form: null, kinds);

    public static async Task<RehearsalResult> RunAsync(MemoryRedis server, ulong seed, ValueForm? form, ImmutableArray<WorkloadKind> kinds)
    {
        var history = new List<Operation>();
        var rehearsal = new Rehearsal(kinds, server, seed, form, Workers, history.Add);
        using var mix = rehearsal._mix;
        var finalReads = await rehearsal.RunAsync(Operations);
        var run = new RunRecord
        {
            History = new History(history),
            Timeline = [new RunEvent(finalReads * 1_000_000, RunEventKind.FinalReads, "final-reads", [], null)],
            Nodes = Nodes,
            Disks = [],
        };
        run = run with { Canaries = mix.Canaries(run.History) };
        return new RehearsalResult(
            RunVerdict.Judge(run, mix.Checkers, CancellationToken.None), run.History, run.Canaries);
    }

    /// <summary>A run of any length on a sound store, of which nothing is kept.</summary>
    /// <param name="kind">What clients do.</param>
    /// <param name="operations">How often, besides the reads in the end.</param>
    /// <param name="record">Takes each event.</param>
    public static async Task RecordAsync(WorkloadKind kind, int operations, Action<Operation> record)
    {
        var rehearsal = new Rehearsal([kind], new MemoryRedis(), seed: 1, form: null, QuietWorkers, record);
        using (rehearsal._mix)
            await rehearsal.RunAsync(operations);
    }

    /// <summary>The client of a workload that does not go over Redis, on a store in memory.</summary>
    public static IClient Open(SeparateWorkload workload, Func<IRedisClient> connect) => workload switch
    {
        ServiceWorkload service => new ServiceClient(new MemoryServiceApi(service.Protocol, connect())),
        ConditionalAppendWorkload => new OptimisticClient(new MemoryServiceApi("dynamodb", connect())),
        S3Workload objects => objects.Over(new MemoryBucket(connect())),
        SqsWorkload messages => messages.Over(new MemoryQueues(connect())),
        RawKvWorkload => new MemoryRawKv(connect()),
        _ => new ItemClient(new MemoryTable(connect())),
    };

    /// <returns>When the reads in the end began, in milliseconds.</returns>
    private async Task<long> RunAsync(int operations)
    {
        for (var i = 0; i < operations; i++)
            await BeginAsync(_random.Next(_open.Length), _mix.Next);
        for (var worker = 0; worker < _open.Length; worker++)
            await EndAsync(worker);
        var finalReads = ++_server.Now;
        foreach (var read in _mix.ReadEverything())
        {
            for (var node = 0; node < Nodes.Length; node++)
            {
                do
                    await BeginAsync(node, _ => read);
                while (!await EndAsync(node));
            }
        }

        return finalReads;
    }

    /// <summary>The store does the operation now, or when its worker has another turn: at any moment in between would look no different.</summary>
    private async Task BeginAsync(int worker, Func<OperationSlot, Invocation> choose)
    {
        await EndAsync(worker);
        _server.Now += MillisecondsPerOperation;
        _late.RunOne();
        var client = _clients[worker] ??= _mix.Over(Connect(), (workload, _) => Open(workload, Connect));
        var invocation = choose(new OperationSlot(_events, _processes[worker], 0) { Lane = worker / Nodes.Length });
        Record(worker, OperationType.Invoke, invocation, invocation.Value, error: null);
        var completion = _random.NextBoolean() ? await client.InvokeAsync(invocation, CancellationToken.None) : null;
        _open[worker] = (invocation, () => completion is null ? client.InvokeAsync(invocation, CancellationToken.None) : Task.FromResult(completion));
    }

    private MemoryConnection Connect() => new(_server, _late, _random);

    /// <returns>Whether the worker's operation, if it had one, was acknowledged.</returns>
    private async Task<bool> EndAsync(int worker)
    {
        if (_open[worker] is not var (invocation, finish))
            return true;
        _open[worker] = null;
        var completion = await finish();
        Record(worker, completion.Type, invocation, completion.Value, completion.Error);
        _mix.Completed(invocation, completion);
        if (completion.Type == OperationType.Info)
            _processes[worker] = ++_lastProcess;
        if (_clients[worker]?.IsUsable == false)
            _clients[worker] = null;
        return completion.Type == OperationType.Ok;
    }

    private void Record(int worker, OperationType type, Invocation invocation, OperationValue value, string? error) => _record(new Operation
    {
        Index = _events++,
        Time = _server.Now * 1_000_000,
        Process = _processes[worker],
        Type = type,
        Function = invocation.Function,
        Key = invocation.Key,
        Value = value,
        Error = error,
        Node = Nodes[worker % Nodes.Length],
    });
}
