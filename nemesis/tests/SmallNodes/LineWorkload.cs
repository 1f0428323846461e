using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>Reads and writes of registers of <see cref="SmallNode"/>s.</summary>
internal sealed class LineWorkload : IWorkload
{
    /// <summary>Written by everyone all the time, and read.</summary>
    private const string Busy = "a";
    private const int MostKeys = 300;

    private static readonly Invocation Read = ReadOf(Busy);

    private readonly List<string> _keys = [Busy];
    private int _writes;

    public ImmutableArray<IChecker> Checkers { get; } = [new LinearizabilityChecker(), new DurabilityChecker()];

    /// <summary>The first client of each node reads, and so never waits for a write that is held up.</summary>
    public Invocation Next(OperationSlot slot) => slot.Lane == 0 ? Read : Probe(slot);

    /// <summary>Every other write has a key of its own, which no later one covers up.</summary>
    public Invocation Probe(OperationSlot slot)
    {
        var key = Busy;
        if (++_writes % 2 == 0 && _keys.Count < MostKeys)
            _keys.Add(key = string.Create(CultureInfo.InvariantCulture, $"k{_writes}"));
        return new Invocation(FunctionName.Write, key, OperationValue.Of(string.Create(CultureInfo.InvariantCulture, $"v{slot.Index}")));
    }

    public void Completed(Invocation invocation, Completion completion)
    {
    }

    public ImmutableArray<Invocation> ReadEverything() => [.. _keys.Select(ReadOf)];

    public IClient Open(INode node) => new LineClient(node);

    public ImmutableArray<Canary> Canaries(History history) => [];

    public void Dispose()
    {
    }

    private static Invocation ReadOf(string key) => new(FunctionName.Read, key, OperationValue.Nil);
}
