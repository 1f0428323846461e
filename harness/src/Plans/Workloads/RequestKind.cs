using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>Describes the requests that an operation sends.</summary>
/// <param name="Commands">Its commands or API calls, such as <c>SCAN</c> or <c>PutObject</c>; the main one first.</param>
internal sealed record RequestKind(ImmutableArray<string> Commands)
{
    public string Name => Commands[0];

    public bool Writes { get; init; }

    /// <summary>Whether a follower may reject the request instead of forwarding it.</summary>
    public bool NeedsLeader { get; init; }

    /// <summary>Whether the request carries a megabyte or more, which may delay other writes.</summary>
    public bool IsLarge { get; init; }

    /// <summary>The workload's name, if known. Different workloads share no key.</summary>
    internal string? Workload { get; init; }

    /// <summary>Keys that the request touches but the operation does not list, such as bank accounts.</summary>
    internal ImmutableArray<string> ImpliedKeys { get; init; } = [];
}
