using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>A description of the commands that an operation sends to a node.</summary>
/// <param name="Commands">Its commands or API calls, the main one first.</param>
/// <param name="Writes">Whether it may change anything.</param>
/// <param name="NeedsLeader">Whether a follower may refuse it instead of forwarding it.</param>
internal sealed record ClientRequest(ImmutableArray<string> Commands, bool Writes, bool NeedsLeader)
{
    /// <summary>Whether it carries a megabyte or more, which may hold up other writes.</summary>
    public bool IsLarge { get; init; }

    /// <summary>The name of the request's workload, if known. Workloads never share keys.</summary>
    internal string? Workload { get; init; }

    /// <summary>
    /// The keys that the request accesses but its history operation does not list, such as a bank's accounts.
    /// </summary>
    internal ImmutableArray<string> ImpliedKeys { get; init; } = [];

    /// <summary>Infers a request from the invocation alone, without knowing its workload.</summary>
    public static ClientRequest Of(Operation invocation) =>
        new([invocation.Function], !ReadingCalls.OnlyReads(invocation.Function, invocation.Value), NeedsLeader: false);
}
