using System.Collections.Immutable;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>An entry for a reported bug: how to recognize it, and how other runs get past it.</summary>
/// <param name="Link">Where the bug is described.</param>
internal sealed record KnownIssue(string Id, string Link)
{
    public string? Summary { get; init; }

    /// <summary>The commit that fixed the bug, which is then only a regression test; null while it is open.</summary>
    [JsonPropertyName("fixed")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FixedIn { get; init; }

    /// <summary>The ids of the design guarantees that count as broken while the issue is listed.</summary>
    public ImmutableArray<string> Breaks { get; init; } = [];

    /// <summary>
    /// Rules that specify which evidence in a run the bug explains. An issue with such rules is never matched by
    /// symptom alone.
    /// </summary>
    [JsonPropertyName("explains")]
    public ImmutableArray<IssueExplanation> Explanations { get; init; } = [];

    /// <summary>How often the trigger must occur without the bug for it to be gone. A race needs several.</summary>
    public int Tries { get; init; } = 1;

    /// <summary>
    /// The event that counts as one chance for the bug to occur (see <see cref="Tries"/>); null to use the triggers in
    /// <c>Explanations</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IssueTry? Try { get; init; }

    /// <summary>The faults and steps that affected builds do not support, named as in <c>--allow-skip</c>.</summary>
    public ImmutableArray<string> Lacks { get; init; } = [];

    /// <summary>
    /// The cause signatures to match, as in <c>verdict.json</c>; empty for any. Files may give a single string.
    /// </summary>
    [JsonConverter(typeof(TextOrListConverter))]
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>
    /// The <see cref="Cause.Consequences"/> accepted along with the bug. Any other keeps the run invalid.
    /// </summary>
    public ImmutableArray<string> Consequences { get; init; } = [];

    /// <summary>The scenario that provokes the bug, and so runs without its <see cref="Avoid"/>.</summary>
    public string? Scenario { get; init; }

    /// <summary>The failure mode to match, as in <c>verdict.json</c>; null for any.</summary>
    public string? Mechanism { get; init; }

    /// <summary>A regular expression for the cause's first finding; null for any.</summary>
    public string? Message { get; init; }

    /// <summary>A regular expression for the fault or step that preceded the cause; null for any.</summary>
    public string? After { get; init; }

    /// <summary>Substrings of the affected builds' image, binary or commit; empty for all builds.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The exclusions and workarounds that keep this bug from masking others; null for none.</summary>
    public Avoidance? Avoid { get; init; }

    /// <summary>The ids of other issues whose exclusions are lifted so that this issue's scenario can run.</summary>
    public ImmutableArray<string> Despite { get; init; } = [];

    /// <summary>The bug's severity categories, main one first; empty to derive them from its findings.</summary>
    [JsonInclude]
    [JsonPropertyName("harm")]
    internal ImmutableArray<Harm> Harms { get; init; } = [];

    /// <summary>The condition needed to trigger the bug.</summary>
    [JsonInclude]
    internal IssueNeeds? Needs { get; init; }

    /// <summary>A root cause shared with other issues.</summary>
    [JsonInclude]
    internal string? Root { get; init; }

    /// <summary>A description of the bug's trigger. Backticks mark code.</summary>
    [JsonInclude]
    internal string? Trigger { get; init; }

    /// <summary>A description of the bug's effect. Backticks mark code.</summary>
    [JsonInclude]
    internal string? Effect { get; init; }

    /// <summary>The related source locations, each as <c>FILE FUNCTION</c>.</summary>
    [JsonInclude]
    internal ImmutableArray<string> Source { get; init; } = [];

    /// <summary>The instructions for reproducing the bug in isolation.</summary>
    [JsonInclude]
    internal IssueReproduction? Reproduction { get; init; }

    /// <summary>The sequences of admin calls, restarts and damage in which the bug occurs.</summary>
    [JsonInclude]
    internal ImmutableArray<IssueLives> Lives { get; init; } = [];

    /// <summary>The compared replies that a fix corrects, besides those that a model or a reproduction shows.</summary>
    [JsonInclude]
    internal ImmutableArray<IssueCorrection> Corrects { get; init; } = [];

    internal bool IsFixed => FixedIn is not null;

    /// <summary>Whether the bug exposes data, shows in a life, or lies in the source of the encryption.</summary>
    internal bool IsOfEncryption => Harms.Contains(Harm.ExposesData) || !Lives.IsEmpty
        || Source.Any(place => place.Contains("encrypt", StringComparison.OrdinalIgnoreCase));

    internal Harm MainHarm => Harms is [var first, ..]
        ? first
        : Signature.Concat(Consequences).Append(Mechanism).OfType<string>().DefaultIfEmpty("")
            .Min(MechanismCatalogue.HarmOf);

    /// <summary>Whether the entry describes a bug, as opposed to only missing features or permitted errors.</summary>
    internal bool IsBug => Explanations.IsEmpty ? Lacks.IsEmpty : !LawfulEntry.Is(this);

    internal ImmutableArray<Harm> AllHarms => Harms.IsEmpty ? [MainHarm] : Harms;

    /// <summary>The file or scenario that <c>repro</c> runs; null if there is none.</summary>
    internal string? ReproducedBy => Reproduction?.Run ?? Scenario;

    internal bool HasShortestLives => Lives.Any(rule => !rule.Shortest.IsEmpty);

    internal bool CanBeReproduced => ReproducedBy is not null || HasShortestLives;

    /// <summary>
    /// Whether the entry matches causes by signature and message alone, because it has no more precise rules.
    /// </summary>
    internal bool MatchesBySymptom => Explanations.IsEmpty && Lacks.IsEmpty && !AcceptsNothing;

    /// <summary>
    /// Whether the entry has no matching criteria, and only has a fix, exclusions, guarantees or a reproduction.
    /// </summary>
    private bool AcceptsNothing => Signature.IsEmpty && Mechanism is null && Message is null
        && (IsFixed || Avoid is not null || !Breaks.IsEmpty || Reproduction is not null || !Lives.IsEmpty);

    public override string ToString() => $"{Id} {Link}";

    /// <param name="node">Text that identifies the build under test.</param>
    public bool IsExpectedOf(string node) => Nodes.IsEmpty || Nodes.Any(part => node.Contains(part, StringComparison.OrdinalIgnoreCase));

    /// <summary>Checks whether the issue applies to the build under test.</summary>
    public bool IsExpectedOf(RunSubject subject) => IsExpectedOf(Describe(subject));

    /// <summary>Checks whether a cause matches the entry's signature, failure mode and patterns.</summary>
    public bool Explains(Cause cause) =>
        (Signature.IsEmpty || Signature.Contains(cause.Signature ?? ""))
        && (Mechanism is null || Mechanism == cause.Mechanism)
        && (Matches(Message, cause.First.Message) || UsesOldWording(cause))
        && Matches(After, cause.After ?? "");

    /// <summary>
    /// Checks whether the <c>Message</c> pattern matches only a finding's old wording, from suite release f87a7f5.
    /// Tries every finding of the same failure mode, since that release may have listed a different one first.
    /// </summary>
    internal bool UsesOldWording(Cause cause) => Message is not null && Pattern(Message) is var pattern
        && cause.Parts.Where(part => part.Mechanism == MechanismCatalogue.NameIn(cause.Signature ?? ""))
            .SelectMany(part => part.Messages)
            .Prepend(cause.First.Message)
            .Any(message => !pattern.IsMatch(message) && ReleasedWording.ListOldWordings(message).Any(pattern.IsMatch));

    /// <summary>Checks whether a scenario is the issue's reproduction or is named after its id.</summary>
    internal bool IsProvokedBy(string? scenario) =>
        scenario is not null && (scenario == Scenario || scenario.Equals(Id, StringComparison.OrdinalIgnoreCase));

    /// <summary>Checks whether a plan avoids the issue, by its own entry or one that avoids at least as much.</summary>
    internal bool IsAvoidedBy(Plan plan) => plan.Settings.Avoid.Any(avoided => !avoided.Partial
        && (avoided.Issue == Id || (avoided.Includes(Avoid) && !IsProvokedBy(plan.Scenario?.Name))));

    /// <summary>Checks whether a run of a scenario is what <c>repro</c> would make.</summary>
    internal bool IsReproducedBy(string? scenario) => scenario is not null && ReproducedBy is { } name
        && (name == scenario || (name.EndsWith(".json", StringComparison.Ordinal) && IsProvokedBy(scenario)));

    /// <summary>Returns the explanations, with missing signatures filled in from the entry.</summary>
    internal ImmutableArray<IssueExplanation> CompleteExplanations() =>
    [
        .. Explanations.Select(explanation => explanation switch
        {
            FindingsExplanation { Signature.IsEmpty: true } findings => findings with { Signature = Signature },
            NodeDownExplanation { Signature.IsEmpty: true } down => down with { Signature = Signature },
            _ => explanation,
        }),
    ];

    /// <summary>Returns the build description against which <see cref="Nodes"/> is matched.</summary>
    internal static string Describe(RunSubject subject)
    {
        var option = subject.Driver == RunSubject.DockerDriver ? "--image" : "--node-binary";
        return string.Join('\n', subject.Node, subject.Commit, subject.Digest, $"driver {subject.Driver}", subject.IsNamed ? option : null);
    }

    /// <summary>Compiles a user's pattern so that matching takes linear time.</summary>
    /// <exception cref="ArgumentException">The pattern is invalid.</exception>
    /// <exception cref="NotSupportedException">The pattern uses lookaround.</exception>
    internal static Regex Pattern(string pattern) => UserPatterns.Get(pattern);

    private static bool Matches(string? pattern, string text) => pattern is null || Pattern(pattern).IsMatch(text);
}
