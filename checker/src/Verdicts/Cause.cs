using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A root cause that groups findings, since one bug can produce hundreds of them.</summary>
/// <param name="Mechanism">
/// The failure mode's stable name, such as <c>write-twice</c> or <c>node-halted</c>, or else the finding kind.
/// </param>
/// <param name="What">The failure mode as a clause.</param>
/// <param name="First">The first finding.</param>
/// <param name="Findings">How many findings it explains, with their consequences.</param>
internal sealed record Cause(string Mechanism, string What, Finding First, int Findings)
{
    /// <summary>
    /// The failure mode of a node whose process stays alive but stops working, which only its log reveals.
    /// </summary>
    public const string NodeHalted = "node-halted";

    /// <summary>
    /// The common name in signatures for a node that exits, halts or refuses to start, since one bug can cause all
    /// three.
    /// </summary>
    public const string NodeDown = "node-down";

    /// <summary>Identifies the bug: equal across runs, seeds, nodes, paths and line numbers. Null in old verdicts.</summary>
    public string? Signature { get; init; }

    /// <summary>A description of the first finding with nodes and times; null to use the finding's message.</summary>
    public string? Proof { get; init; }

    /// <summary>The number of proven violations with this cause, including unlisted ones.</summary>
    public int Violations => Explained is null && !Parts.IsEmpty
        ? Math.Max(1, Parts.Where(part => part.Checker.Length > 0).Sum(part => part.Violations ?? part.Findings))
        : First.IsDoubt ? 0 : Findings;

    /// <summary>The behaviour of a correct database, as a clause.</summary>
    public string? Expected { get; init; }

    /// <summary>The time of the first evidence in nanoseconds of the run, if known.</summary>
    public long? Time { get; init; }

    /// <summary>The faults and rollout steps that were active at, or last preceded, the first evidence.</summary>
    public string? After { get; init; }

    /// <summary>The instrumented points at which a node was last killed or delayed before the first evidence.</summary>
    internal ImmutableArray<string> Points { get; init; } = [];

    /// <summary>The id and link of the matching known issue; null if there is none.</summary>
    public string? Known { get; init; }

    /// <summary>
    /// The known bugs that match this cause but are not accepted, because they should already be fixed.
    /// </summary>
    internal ImmutableArray<UnfixedBug> Unfixed { get; init; } = [];

    /// <summary>
    /// A description of the evidence that the known issue accounts for; null if it matches only by symptom.
    /// </summary>
    public string? Explained { get; init; }

    /// <summary>The violations grouped by signature and checker. Empty in old verdicts.</summary>
    public ImmutableArray<CausePart> Parts { get; init; } = [];

    /// <summary>The affected nodes, sorted by id.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    public ImmutableArray<string> Keys { get; init; } = [];

    /// <summary>
    /// The failure modes of the secondary violations grouped under this cause. All node stops appear as
    /// <see cref="NodeDown"/>.
    /// </summary>
    public ImmutableArray<string> Consequences { get; init; } = [];

    /// <summary>The <see cref="Consequences"/> that the known issue does not list. They keep the run invalid.</summary>
    public ImmutableArray<string> NotAccepted { get; init; } = [];

    /// <summary>The accesses of a data race, or the grouped goroutines of nodes that hang.</summary>
    public ImmutableArray<CallStack> Stacks { get; init; } = [];

    /// <summary>For a crash, the kinds of requests that the node was serving, the most frequent first.</summary>
    public ImmutableArray<string> InFlight { get; init; } = [];
}
