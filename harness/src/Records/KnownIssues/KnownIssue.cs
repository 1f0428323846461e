using System.Collections.Immutable;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>An entry for a reported bug: how to recognize it, and how other runs get past it.</summary>
/// <param name="Id">What people call it.</param>
/// <param name="Link">Where it is discussed.</param>
public sealed record KnownIssue(string Id, string Link)
{
    /// <summary>What the bug is, for a person.</summary>
    public string? Summary { get; init; }

    /// <summary>The ids of the promises that are not kept while it is listed.</summary>
    public ImmutableArray<string> Breaks { get; init; } = [];

    /// <summary>The evidence that it explains. If there is any, a matching symptom is not enough.</summary>
    [JsonPropertyName("explains")]
    public ImmutableArray<IssueExplanation> Explanations { get; init; } = [];

    /// <summary>The area that it breaks throughout. What explanations leave there counts as not tested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Quarantine? Quarantine { get; init; }

    /// <summary>How many triggers must pass without the bug before it may be fixed. A race needs more than one.</summary>
    public int Tries { get; init; } = 1;

    /// <summary>What counts as one of the <see cref="Tries"/>; null for a trigger of its explanations.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IssueTry? Try { get; init; }

    /// <summary>The faults and steps that its builds do not support, as <c>--allow-skip</c> names them.</summary>
    public ImmutableArray<string> Lacks { get; init; } = [];

    /// <summary>The signatures of its causes, as <c>verdict.json</c> has them; empty for any. A file may give just one.</summary>
    [JsonConverter(typeof(TextOrListConverter))]
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>The <see cref="Cause.Consequences"/> that are accepted with it. Any other keeps a run invalid.</summary>
    public ImmutableArray<string> Consequences { get; init; } = [];

    /// <summary>The scenario that reproduces it. If it does not show there, it may be fixed.</summary>
    public string? Scenario { get; init; }

    /// <summary>The mechanism of its causes, as <c>verdict.json</c> has it; null for any.</summary>
    public string? Mechanism { get; init; }

    /// <summary>A regular expression for the message of its first finding; null for any.</summary>
    public string? Message { get; init; }

    /// <summary>A regular expression for what was done to the cluster then or last; null for anything.</summary>
    public string? After { get; init; }

    /// <summary>The nodes that have it: a part of their image, program or commit; empty for all.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>What other runs leave out so that this issue does not hide others; null for nothing.</summary>
    public Avoidance? Avoid { get; init; }

    /// <summary>The ids of other issues that its scenario does not avoid, because it needs what they leave out.</summary>
    public ImmutableArray<string> Despite { get; init; } = [];

    /// <summary>What it does, the main harm first; empty for that of its findings.</summary>
    [JsonInclude]
    [JsonPropertyName("harm")]
    internal ImmutableArray<Harm> Harms { get; init; } = [];

    /// <summary>What it takes to meet it.</summary>
    [JsonInclude]
    internal IssueNeeds? Needs { get; init; }

    /// <summary>The mistake that it shares with other entries.</summary>
    [JsonInclude]
    internal string? Root { get; init; }

    /// <summary>What provokes it. Backticks mark code.</summary>
    [JsonInclude]
    internal string? Trigger { get; init; }

    /// <summary>What happens then. Backticks mark code.</summary>
    [JsonInclude]
    internal string? Effect { get; init; }

    /// <summary>The places to look at, each as <c>FILE:LINE FUNCTION</c>.</summary>
    [JsonInclude]
    internal ImmutableArray<string> Source { get; init; } = [];

    /// <summary>How to provoke it alone.</summary>
    [JsonInclude]
    internal IssueReproduction? Reproduction { get; init; }

    internal Harm MainHarm => Harms is [var first, ..]
        ? first
        : Signature.Concat(Consequences).Append(Mechanism).OfType<string>().DefaultIfEmpty("").Min(FindingHarms.Of);

    /// <summary>False if it only lists missing features, or errors that are allowed.</summary>
    internal bool IsBug => Explanations.IsEmpty ? Lacks.IsEmpty : !LawfulEntry.Is(this);

    internal ImmutableArray<Harm> AllHarms => Harms.IsEmpty ? [MainHarm] : Harms;

    /// <summary>The file or scenario that <c>repro</c> runs; null if there is none.</summary>
    internal string? ReproducedBy => Reproduction?.Run ?? Scenario;

    /// <summary>Whether it accepts every cause that looks like it, for lack of a better description.</summary>
    internal bool MatchesBySymptom => Explanations.IsEmpty && Quarantine is null && Lacks.IsEmpty && !AcceptsNothing;

    /// <summary>Whether it only says what to avoid, what it breaks or how to provoke it, and names no cause.</summary>
    private bool AcceptsNothing => Signature.IsEmpty && Mechanism is null && Message is null
        && (Avoid is not null || !Breaks.IsEmpty || Reproduction is not null);

    public override string ToString() => $"{Id} {Link}";

    /// <param name="node">What the run says about the node under test.</param>
    public bool IsExpectedOf(string node) => Nodes.IsEmpty || Nodes.Any(part => node.Contains(part, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether the node under test is among those that have it.</summary>
    public bool IsExpectedOf(RunSubject subject) => IsExpectedOf(Describe(subject));

    /// <summary>Whether a cause looks like it.</summary>
    public bool Explains(Cause cause) =>
        (Signature.IsEmpty || Signature.Contains(cause.Signature ?? ""))
        && (Mechanism is null || Mechanism == cause.Mechanism)
        && (Matches(Message, cause.First.Message) || UsesOldWording(cause))
        && Matches(After, cause.After ?? "");

    /// <summary>
    /// Whether its message matches a finding only as release f87a7f5 worded it. That release could also put another
    /// finding of the same mechanism first.
    /// </summary>
    internal bool UsesOldWording(Cause cause) => Message is not null && Pattern(Message) is var pattern
        && cause.Parts.Where(part => part.Mechanism == MechanismCatalogue.NameIn(cause.Signature ?? ""))
            .SelectMany(part => part.Messages)
            .Prepend(cause.First.Message)
            .Any(message => !pattern.IsMatch(message) && ReleasedWording.Spell(message).Any(pattern.IsMatch));

    /// <summary>Whether a scenario is its own, or is named after it.</summary>
    internal bool IsProvokedBy(string? scenario) =>
        scenario is not null && (scenario == Scenario || scenario.Equals(Id, StringComparison.OrdinalIgnoreCase));

    /// <summary>Its explanations; those that name no signature have the entry's.</summary>
    internal ImmutableArray<IssueExplanation> CompleteExplanations() =>
    [
        .. Explanations.Select(explanation => explanation switch
        {
            FindingsExplanation { Signature.IsEmpty: true } findings => findings with { Signature = Signature },
            NodeDownExplanation { Signature.IsEmpty: true } down => down with { Signature = Signature },
            _ => explanation,
        }),
    ];

    /// <summary>The text in which the items of <see cref="Nodes"/> are looked for.</summary>
    internal static string Describe(RunSubject subject)
    {
        var option = subject.Driver == RunSubject.DockerDriver ? "--image" : "--node-binary";
        return string.Join('\n', subject.Node, subject.Commit, subject.Digest, $"driver {subject.Driver}", subject.IsNamed ? option : null);
    }

    /// <summary>Compiles a user's pattern so that matching takes linear time.</summary>
    /// <exception cref="ArgumentException">It is no regular expression.</exception>
    /// <exception cref="NotSupportedException">It looks ahead or back.</exception>
    internal static Regex Pattern(string pattern) => UserPatterns.Get(pattern);

    private static bool Matches(string? pattern, string text) => pattern is null || Pattern(pattern).IsMatch(text);
}
