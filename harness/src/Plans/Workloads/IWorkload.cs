using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>
/// A workload's generator, clients and checkers. Built from the plan alone, so that stored runs can be checked offline.
/// Calls to <see cref="Next"/>, <see cref="Probe"/> and <see cref="Completed"/> are serialized.
/// </summary>
internal interface IWorkload : IDisposable
{
    ImmutableArray<IChecker> Checkers { get; }

    /// <summary>
    /// The requests that must still succeed for the workload to count as tested. May be read from any thread.
    /// </summary>
    ImmutableArray<RequestKind> MissingWitnesses => [];

    /// <summary>Sets up each component workload before the run, and drops those that are not ready.</summary>
    /// <returns>The results by workload name.</returns>
    /// <exception cref="PlanException">The node supports none of them.</exception>
    async Task<ImmutableSortedDictionary<string, SetupResult>> SetUpAsync(
        SetupContext context, CancellationToken cancellationToken) =>
        (await PrepareAsync(context.Node, cancellationToken))
            .Select(skipped => skipped.Split(": ", 2))
            .ToImmutableSortedDictionary(
                parts => parts[0], parts => new SetupResult(SetupStatus.Failed, parts[^1]), StringComparer.Ordinal);

    /// <summary>Describes the requests that an operation sends.</summary>
    RequestKind KindOf(Invocation invocation) =>
        new([invocation.Function]) { Writes = !ReadingCalls.OnlyReads(invocation.Function, invocation.Value) };

    /// <summary>Generates the next operation that <c>admits</c> allows, or null if none is found.</summary>
    Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits) =>
        Next(slot) is var invocation && admits(KindOf(invocation)) ? invocation : null;

    /// <summary>Generates a probe that <c>admits</c> allows, or null. Implementations may substitute a read.</summary>
    Invocation? TryProbe(OperationSlot slot, Func<RequestKind, bool> admits) =>
        Probe(slot) is var invocation && admits(KindOf(invocation)) ? invocation : null;

    /// <summary>Probes a running node's features before the run, and drops unsupported workloads.</summary>
    /// <returns>The dropped workloads, each as <c>WORKLOAD: reason</c>.</returns>
    /// <exception cref="PlanException">No workload remains.</exception>
    Task<ImmutableArray<string>> PrepareAsync(INode node, CancellationToken cancellationToken) => Task.FromResult(ImmutableArray<string>.Empty);

    /// <summary>Generates the next operation of the main phase.</summary>
    Invocation Next(OperationSlot slot);

    /// <summary>Generates a write that tests whether the cluster has recovered.</summary>
    Invocation Probe(OperationSlot slot);

    /// <summary>Reports an operation's outcome to the generator.</summary>
    void Completed(Invocation invocation, Completion completion);

    /// <summary>Returns the final reads, which usually cover every key that was used.</summary>
    ImmutableArray<Invocation> ReadEverything();

    /// <summary>Creates a client for one node. It connects on first use.</summary>
    IClient Open(INode node);

    /// <summary>Creates a client with scaled timeouts, for a slow cluster.</summary>
    IClient Open(INode node, double timeoutFactor) => Open(node);

    /// <summary>
    /// Splits a composite workload's history by workload name for separate checking. Empty for a single workload.
    /// </summary>
    ImmutableArray<KeyValuePair<string, History>> Split(History history) => [];

    /// <summary>Returns the values in a history that disk scans search for.</summary>
    ImmutableArray<Canary> Canaries(History history);
}
