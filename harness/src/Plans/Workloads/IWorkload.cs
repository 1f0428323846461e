using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>
/// What clients do, and who judges it. Made from a plan alone, so that a stored run can be judged without a cluster. The harness calls
/// <see cref="Next"/>, <see cref="Probe"/> and <see cref="Completed"/> one at a time.
/// </summary>
public interface IWorkload : IDisposable
{
    /// <summary>The checkers that judge what its clients saw.</summary>
    ImmutableArray<IChecker> Checkers { get; }

    /// <summary>
    /// The requests that must still succeed for the workload to count as tested. May be read from any thread.
    /// </summary>
    ImmutableArray<RequestKind> MissingWitnesses => [];

    /// <summary>Sets each of its workloads up, before anything else, and leaves out those that are not ready.</summary>
    /// <returns>The results by workload name.</returns>
    /// <exception cref="PlanException">The node supports none of them.</exception>
    async Task<ImmutableSortedDictionary<string, SetupResult>> SetUpAsync(
        SetupContext context, CancellationToken cancellationToken) =>
        (await PrepareAsync(context.Node, cancellationToken))
            .Select(skipped => skipped.Split(": ", 2))
            .ToImmutableSortedDictionary(
                parts => parts[0], parts => new SetupResult(SetupStatus.Failed, parts[^1]), StringComparer.Ordinal);

    /// <summary>What an operation sends.</summary>
    RequestKind KindOf(Invocation invocation) =>
        new([invocation.Function]) { Writes = !ReadingCalls.OnlyReads(invocation.Function, invocation.Value) };

    /// <summary>As <see cref="Next"/>, among the operations that the client may send now; null if it found none.</summary>
    Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits) =>
        Next(slot) is var invocation && admits(KindOf(invocation)) ? invocation : null;

    /// <summary>As <see cref="Probe"/>, among the operations that the client may send now: a read if no write is.</summary>
    Invocation? TryProbe(OperationSlot slot, Func<RequestKind, bool> admits) =>
        Probe(slot) is var invocation && admits(KindOf(invocation)) ? invocation : null;

    /// <summary>Asks a node that serves what it can do, before anything else, and leaves out what it cannot.</summary>
    /// <returns>What is left out, each <c>WORKLOAD: reason</c>.</returns>
    /// <exception cref="PlanException">Nothing is left.</exception>
    Task<ImmutableArray<string>> PrepareAsync(INode node, CancellationToken cancellationToken) => Task.FromResult(ImmutableArray<string>.Empty);

    /// <summary>The next operation while the cluster is under load.</summary>
    Invocation Next(OperationSlot slot);

    /// <summary>A write that shows whether the cluster serves again.</summary>
    Invocation Probe(OperationSlot slot);

    /// <summary>Told how an operation went, so that the generator can react.</summary>
    void Completed(Invocation invocation, Completion completion);

    /// <summary>One read for each key that was ever used.</summary>
    ImmutableArray<Invocation> ReadEverything();

    /// <summary>A client of one process, connected to one node. Does not connect before it is used.</summary>
    IClient Open(INode node);

    /// <summary>The same with timeouts that are longer by a factor, for a slow cluster.</summary>
    IClient Open(INode node, double timeoutFactor) => Open(node);

    /// <summary>Where it consists of several workloads the history of each, by name, to be checked by itself; else nothing.</summary>
    ImmutableArray<KeyValuePair<string, History>> Split(History history) => [];

    /// <summary>Every value in a history that disks are to be searched for.</summary>
    ImmutableArray<Canary> Canaries(History history);
}
