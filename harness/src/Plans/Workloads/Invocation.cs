using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>An operation that a client process is about to perform.</summary>
/// <param name="Function">The operation's name; see <see cref="Operation.Function"/>.</param>
/// <param name="Value">The argument.</param>
internal sealed record Invocation(string Function, string? Key, OperationValue Value)
{
    /// <summary>
    /// Creates a competing operation that another process sends to the same node concurrently; null for none.
    /// </summary>
    public Func<OperationSlot, Invocation>? Rival { get; init; }
}
