using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>What an operation sends to a node.</summary>
/// <param name="Commands">Its commands or API calls, the main one first.</param>
/// <param name="Writes">Whether it may change anything.</param>
/// <param name="NeedsLeader">Whether a follower may refuse it instead of forwarding it.</param>
public sealed record ClientRequest(ImmutableArray<string> Commands, bool Writes, bool NeedsLeader)
{
    /// <summary>Whether it carries a megabyte or more, which may hold up other writes.</summary>
    public bool IsLarge { get; init; }

    /// <summary>The name of its workload, if that is known. Different workloads share no key.</summary>
    internal string? Workload { get; init; }

    /// <summary>The keys that it names although its operation does not, such as the accounts of a bank.</summary>
    internal ImmutableArray<string> ImpliedKeys { get; init; } = [];

    /// <summary>What the history alone says about an invocation.</summary>
    public static ClientRequest Of(Operation invocation) =>
        new([invocation.Function], !ReadingCalls.OnlyReads(invocation.Function, invocation.Value), NeedsLeader: false);
}
