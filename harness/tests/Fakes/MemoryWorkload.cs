using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Tests.Fakes;

/// <summary>Reads and writes of two registers in the memory of a <see cref="MemoryCluster"/>.</summary>
internal sealed class MemoryWorkload(MemoryCluster cluster) : IWorkload
{
    public ImmutableArray<IChecker> Checkers => [];

    /// <summary>How the next operations end, instead of as they should.</summary>
    public Queue<Completion> Outcomes { get; } = new();

    public int Opened { get; private set; }

    public double TimeoutFactor { get; private set; }

    public List<Completion> Seen { get; } = [];

    /// <summary>If set, every operation has a rival, and none completes before this does.</summary>
    public Task? RaceEnds { get; set; }

    /// <summary>Whether only the leader serves requests.</summary>
    public bool NeedsLeader { get; set; }

    public RequestKind KindOf(Invocation invocation) =>
        new([invocation.Function]) { Writes = invocation.Function != FunctionName.Read, NeedsLeader = NeedsLeader };

    public Invocation Next(OperationSlot slot) =>
        RaceEnds is not null ? Probe(slot) with { Rival = Probe }
        : slot.Index % 4 == 0 ? Probe(slot)
        : new Invocation(FunctionName.Read, "a", OperationValue.Nil);

    public Invocation Probe(OperationSlot slot) =>
        new(FunctionName.Write, "a", OperationValue.Of(string.Create(CultureInfo.InvariantCulture, $"{slot.Index} in {slot.Phase}")));

    public void Completed(Invocation invocation, Completion completion) => Seen.Add(completion);

    public ImmutableArray<Invocation> ReadEverything() => [new(FunctionName.Read, "a", OperationValue.Nil), new(FunctionName.Read, "b", OperationValue.Nil)];

    public IClient Open(INode node)
    {
        Opened++;
        return new Client(this, cluster, node);
    }

    public IClient Open(INode node, double timeoutFactor)
    {
        TimeoutFactor = timeoutFactor;
        return Open(node);
    }

    public ImmutableArray<Canary> Canaries(History history) => [];

    public void Dispose()
    {
    }

    private sealed class Client(MemoryWorkload workload, MemoryCluster cluster, INode node) : IClient
    {
        public bool IsUsable { get; private set; } = true;

        public async Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken)
        {
            if (workload.RaceEnds is { } end)
                await end.WaitAsync(cancellationToken);
            return await AnswerAsync(invocation);
        }

        private Task<Completion> AnswerAsync(Invocation invocation)
        {
            if (workload.Outcomes.TryDequeue(out var outcome))
            {
                IsUsable = outcome.Type == OperationType.Ok;
                return Task.FromResult(outcome);
            }

            if (node.State != NodeState.Running)
                return Task.FromResult(new Completion(OperationType.Fail, OperationValue.Nil, "not sent: refused"));
            if (invocation.Function == FunctionName.Write)
                cluster.Registers[invocation.Key!] = invocation.Value.Text!;
            var value = cluster.Registers.TryGetValue(invocation.Key!, out var text) ? OperationValue.Of(text) : OperationValue.Nil;
            return Task.FromResult(new Completion(OperationType.Ok, value));
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
