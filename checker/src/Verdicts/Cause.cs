using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>What stands behind findings: one fault of the database can be found a hundred times.</summary>
/// <param name="Mechanism">Stable short name of what went wrong: <c>write-twice</c>, <c>node-halted</c>, …; where none is known, the kind of the findings.</param>
/// <param name="What">The same as part of a sentence.</param>
/// <param name="First">The finding that shows it first.</param>
/// <param name="Findings">How many findings it explains, with their consequences.</param>
public sealed record Cause(string Mechanism, string What, Finding First, int Findings)
{
    /// <summary>The mechanism of a node that lives on and does nothing; only its log says so.</summary>
    public const string NodeHalted = "node-halted";

    /// <summary>What signatures and consequences call a node that exits, halts or refuses to start: one bug can do all three.</summary>
    public const string NodeDown = "node-down";

    /// <summary>Identifies the bug: equal across runs, seeds, nodes, paths and line numbers. Null in old verdicts.</summary>
    public string? Signature { get; init; }

    /// <summary>Its first finding as a sentence with nodes and times; null if the finding's message must do.</summary>
    public string? Proof { get; init; }

    /// <summary>How many proven violations it has, listed or not.</summary>
    public int Violations => Explained is null && !Parts.IsEmpty
        ? Math.Max(1, Parts.Where(part => part.Checker.Length > 0).Sum(part => part.Violations ?? part.Findings))
        : First.IsDoubt ? 0 : Findings;

    /// <summary>What a sound database does instead, as a clause.</summary>
    public string? Expected { get; init; }

    /// <summary>Nanoseconds since the start of the run until its first evidence, where that is known.</summary>
    public long? Time { get; init; }

    /// <summary>What was done to the cluster at that moment, or last before it: faults and steps of the rollout.</summary>
    public string? After { get; init; }

    /// <summary>The names of the points at which an instrumented node was killed or slept last before it.</summary>
    internal ImmutableArray<string> Points { get; init; } = [];

    /// <summary>The known issue that it is, as id and link; null if nobody knows it.</summary>
    public string? Known { get; init; }

    /// <summary>The bugs that explain it but do not excuse it, because they should have been fixed.</summary>
    internal ImmutableArray<UnfixedBug> Unfixed { get; init; } = [];

    /// <summary>What the known issue's explanation excused. Null if the issue matches by its symptom alone.</summary>
    public string? Explained { get; init; }

    /// <summary>Its violations, by their own signatures and checkers. Empty in old verdicts.</summary>
    public ImmutableArray<CausePart> Parts { get; init; } = [];

    /// <summary>The nodes that show it, in the order of their ids.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The keys that show it.</summary>
    public ImmutableArray<string> Keys { get; init; } = [];

    /// <summary>
    /// The mechanisms of the violations of other kinds that are listed under this cause. Every way in which a node
    /// stops is <see cref="NodeDown"/>.
    /// </summary>
    public ImmutableArray<string> Consequences { get; init; } = [];

    /// <summary>The <see cref="Consequences"/> that the known issue does not list. They keep the run invalid.</summary>
    public ImmutableArray<string> NotAccepted { get; init; } = [];

    /// <summary>The accesses of a data race, or the grouped goroutines of nodes that hang.</summary>
    public ImmutableArray<CallStack> Stacks { get; init; } = [];

    /// <summary>For a crash, the kinds of requests that the node was serving, the most frequent first.</summary>
    public ImmutableArray<string> InFlight { get; init; } = [];
}
