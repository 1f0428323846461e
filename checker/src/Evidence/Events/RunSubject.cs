using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Records the node build and suite version of a run (<see cref="RunNote.Node"/>).</summary>
/// <param name="Driver"><c>process</c> or <c>docker</c>.</param>
/// <param name="Node">The absolute path of the binary, or the name of the image.</param>
[EventType("subject")]
internal sealed record RunSubject(string Driver, string Node) : EventData
{
    public const string ProcessDriver = "process";
    public const string DockerDriver = "docker";

    /// <summary>Whether the user named the node with <c>--node-binary</c> or <c>--image</c>.</summary>
    public bool IsNamed { get; init; }

    /// <summary>Whether it is the build that the candidate is compared with.</summary>
    [JsonIgnore]
    public bool IsBase { get; init; }

    /// <summary>The SHA-256 of the binary or the id of the image, as <c>sha256:…</c>; null in old runs.</summary>
    public string? Digest { get; init; }

    /// <summary>The binary or image that the nodes were upgraded from, if any.</summary>
    public string? Previous { get; init; }

    public string? Commit { get; init; }

    /// <summary>The arguments added to the suite's own flags on every node's command line.</summary>
    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>The variables added to every node's environment, each as <c>NAME=***</c>.</summary>
    public ImmutableArray<string> Variables
    {
        get;
        init => field = value.IsDefaultOrEmpty ? value : [.. value.Select(MaskedVariables.Format)];
    } = [];

    /// <summary>The bugs deliberately enabled in the node under test, if any.</summary>
    public string? Defect { get; init; }

    /// <summary>The value of <c>--client</c>, if it is not the default.</summary>
    public string? Client { get; init; }

    /// <summary>The first value of <c>--known-issues</c> that the run was given, if any.</summary>
    public string? KnownIssues { get; init; }

    /// <summary>The values of <c>--known-issues</c> after the first.</summary>
    public ImmutableArray<string> MoreKnownIssues { get; init; } = [];

    /// <summary>The values of <c>--drop-known</c>.</summary>
    public ImmutableArray<string> DroppedKnownIssues { get; init; } = [];

    /// <summary>Whether the run was given <c>--accept-known</c>.</summary>
    public bool AcceptsKnown { get; init; }

    /// <summary>The version of the suite; null in old runs.</summary>
    public string? Suite { get; init; }

    /// <summary>Whether Go built the node from a checkout with uncommitted changes.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsModified { get; init; }

    /// <summary>The build on which a replayed plan was recorded, if it is not this one.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal RunSubject? RecordedOn { get; init; }

    /// <summary>
    /// Whether the run's folder holds copies of its known-issue lists, so that later commands need not specify them.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool CarriesLists { get; init; }

    /// <summary>The project file, and the build and known issues that it gave, as <c>--OPTION=VALUE</c>.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableArray<string>? OfProject { get; init; }

    /// <summary>
    /// The program paths given with <c>--allow-program</c>. They are never saved, so that a saved run cannot authorize
    /// running a program.
    /// </summary>
    internal ImmutableArray<string> Programs { get; init; } = [];

    /// <summary>The folder in which this build's scripted clusters add up the points that they execute.</summary>
    internal string? PointsFolder { get; init; }

    /// <summary>The ids of the changed points, of which each life reports the functions that it has executed.</summary>
    internal ImmutableArray<int> TracedPoints { get; init; } = [];

    /// <summary>All values of <c>--known-issues</c>.</summary>
    internal ImmutableArray<string> Lists => KnownIssues is null ? [] : [KnownIssues, .. MoreKnownIssues];

    /// <summary>Returns the tested build recorded in a timeline of any version, or null.</summary>
    public static RunSubject? In(IReadOnlyCollection<RunEvent> timeline) =>
        timeline.Select(happened => happened.Data).OfType<RunSubject>().FirstOrDefault()
        ?? TimelineUpgrade.ParseSubject(timeline);

    public override string Describe() => Node;
}
