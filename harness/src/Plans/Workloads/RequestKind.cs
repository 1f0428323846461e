using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>What an operation sends to a node.</summary>
/// <param name="Commands">Its commands or API calls, such as <c>SCAN</c> or <c>PutObject</c>; the main one first.</param>
public sealed record RequestKind(ImmutableArray<string> Commands)
{
    public string Name => Commands[0];

    /// <summary>Whether it may change anything.</summary>
    public bool Writes { get; init; }

    /// <summary>Whether it is one unconditional write of a canary, so that the log would show a repeat of it.</summary>
    public bool CarriesCanary { get; init; }

    /// <summary>Whether a follower may refuse it instead of forwarding it.</summary>
    public bool NeedsLeader { get; init; }

    /// <summary>Whether it carries a megabyte or more, which may hold up other writes.</summary>
    public bool IsLarge { get; init; }

    /// <summary>The name of its workload, if that is known. Different workloads share no key.</summary>
    internal string? Workload { get; init; }

    /// <summary>The keys that it names although its operation does not, such as the accounts of a bank.</summary>
    internal ImmutableArray<string> ImpliedKeys { get; init; } = [];
}
