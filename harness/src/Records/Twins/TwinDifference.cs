using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>A confirmed difference between two clusters' responses to the same requests.</summary>
/// <param name="Cause">The protocol, and what differs.</param>
/// <param name="Requests">Lines for <c>redis-cli</c> or a shell that show it on an empty node.</param>
/// <param name="Operation">The request whose replies differ.</param>
/// <param name="Baseline">The reply of the clear cluster or the base build.</param>
/// <param name="Candidate">The other reply.</param>
internal sealed record TwinDifference(
    string Cause, ImmutableArray<string> Requests, string Operation, string Baseline, string Candidate)
{
    /// <summary>Ends the subject of a reply that a model rejects, or that lacks a stored value.</summary>
    public const string Rejected = " (rejected)";

    /// <summary>The objection to a reply that no model rejects, but that lacks one of the base's values.</summary>
    public const string OtherValues = "it does not return the stored values";

    private readonly string? _approval;

    private const int MaxShown = 600, Context = 100, MaxInLine = 80, LineContext = 30;

    [JsonIgnore]
    public string Title => DifferenceTitle.Format(this);

    /// <summary>Why it fails unapproved even if other changes are allowed; null if it does not.</summary>
    public string? Wrong { get; init; }

    /// <summary>Null in a report of an earlier release.</summary>
    public Direction? Direction { get; init; }

    /// <summary>Earlier releases stored none, so whatever a checker has objected to counts as grave.</summary>
    [JsonIgnore]
    public Severity Severity
    {
        get => StoredSeverity ?? this switch
        {
            { Direction: Twins.Direction.Broken } or { SharedExit: not null } => Severity.Outage,
            { IsOfLife: false } when Wrong is not null || Subject?.EndsWith(Rejected, StringComparison.Ordinal) == true
                || IsUndecryptable(Cause.Split(':')[0], Operation, Baseline, Candidate) => Severity.Grave,
            _ => Severity.Change,
        };
        init => StoredSeverity = value;
    }

    [JsonIgnore]
    public Ruling Ruling =>
        SharedExit is not null || IsOld ? Ruling.Alike : IsUnconfirmed ? Ruling.Undecided : Ruling.Worse;

    /// <inheritdoc cref="ApprovalLine.Subject"/>
    public string? Subject { get; init; }

    /// <summary>The inputs, facts or words that differ.</summary>
    public ImmutableArray<string> Items { get; init; } = [];

    /// <summary>Why a change passes without an approval, if its direction does not say.</summary>
    public string? Excuse { get; init; }

    /// <summary>Whether no checker objects to it, so that only a person can decide.</summary>
    [JsonIgnore]
    public bool IsForReview => Direction is not null && Approval is not null
        && (IsOfLife || (Wrong is null && Subject?.EndsWith(Rejected, StringComparison.Ordinal) != true));

    [JsonIgnore]
    public ApprovalLine? Line => ApprovalLine.Parse(Approval);

    /// <summary>The model or reference server that agrees with the candidate's response.</summary>
    public string? ConfirmedBy { get; init; }

    /// <summary>The known bug that this difference fixes. Such a change needs no approval.</summary>
    public string? Fixes { get; init; }

    /// <summary>The fixed bug that this difference reintroduces. Such a difference cannot be approved.</summary>
    public string? Returns { get; init; }

    /// <summary>The other operations whose errors changed in the same way.</summary>
    public ImmutableArray<string> AlsoIn { get; init; } = [];

    /// <summary>The cause of another difference that may also explain this one.</summary>
    public string? Like { get; init; }

    /// <summary>The content of a file with which the <c>repro</c> command reproduces this difference.</summary>
    [JsonIgnore]
    public string? Reproduction { get; init; }

    public string? ReproductionFile { get; init; }

    /// <summary>The exit signature, if the request crashes the node in both clusters.</summary>
    public string? SharedExit { get; init; }

    /// <summary>
    /// The enclosing command, <c>MULTI</c> or <c>EVAL</c>, if the replies differ only when the request runs inside it.
    /// </summary>
    public string? Inside { get; init; }

    /// <summary>The line that approves this change in an approvals file; null if none can or must.</summary>
    public string? Approval
    {
        get => ExitTable.MayBeExcused(Severity) && ConfirmedBy is null ? _approval : null;
        init => _approval = value;
    }

    /// <summary>Whether a node has crashed or hung, or a fixed bug is back, which no changed reply explains.</summary>
    [JsonIgnore]
    public bool IsOutage => StoredSeverity is null ? _approval is null : Severity == Severity.Outage;

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsApproved { get; init; }

    /// <summary>Whether its reproduction fails in the same way on the last good build.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOld { get; init; }

    /// <summary>Whether it has had too few replays to fail. Until it is approved, the result is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnconfirmed { get; init; }

    /// <summary>Whether <see cref="Requests"/> is a minimal sequence of node lifecycle steps.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfLife { get; init; }

    /// <summary>Whether it is announced again, usually within seconds, with its shortest life and a picture.</summary>
    [JsonIgnore]
    public bool IsProvisional { get; init; }

    /// <summary>The steps of a life with a violation, as a known issue lists them.</summary>
    public string? Life { get; init; }

    /// <summary>The violation of that life, as a known issue lists it.</summary>
    public string? Violation { get; init; }

    /// <summary>The candidate's failed requests and last log lines, without keys.</summary>
    public ImmutableArray<string> Evidence { get; init; } = [];

    /// <summary>A folder with the nodes' logs and disks, relative to the folder of <c>twins.json</c>.</summary>
    public string? EvidenceFolder { get; init; }

    /// <summary>What should have happened, as a sentence. It is shown instead of <see cref="Baseline"/>.</summary>
    public string? Expected { get; init; }

    /// <summary>What happened, as a sentence. It is shown instead of <see cref="Candidate"/>.</summary>
    public string? Actual { get; init; }

    /// <summary>The steps of a life in order, with the state of each build after each step.</summary>
    [JsonIgnore]
    public ImmutableArray<LifeFrame> Frames { get; init; } = [];

    [JsonInclude, JsonPropertyName("frames")]
    private ImmutableArray<LifeFrame>? StoredFrames
    {
        get => Frames.IsEmpty ? null : Frames;
        init => Frames = value ?? [];
    }

    [JsonInclude, JsonPropertyName("severity")]
    private Severity? StoredSeverity { get; init; }

    /// <summary>Checks whether only the candidate says that it cannot decrypt what a client asks for.</summary>
    public static bool IsUndecryptable(string protocol, string operation, string old, string now) =>
        IsOfClient(protocol, operation) && DecryptionFailures.Matches(now) && !DecryptionFailures.Matches(old);

    /// <summary>Checks whether a request is about stored values. An admin call may rightly refuse a bad key.</summary>
    public static bool IsOfClient(string protocol, string operation) =>
        protocol != "admin" || operation.Contains("Raw", StringComparison.Ordinal);

    /// <summary>Trims two long responses to the region where they first differ.</summary>
    public static (string One, string Other) Excerpt(string one, string other)
    {
        var start = Math.Max(one.Length, other.Length) <= MaxShown
            ? 0
            : Math.Max(0, one.AsSpan().CommonPrefixLength(other) - Context);
        var gap = start == 0 ? "" : $"({start} equal characters) …";
        return (gap + Shorten(one[start..]), gap + Shorten(other[start..]));
    }

    /// <summary>Formats two replies on one line, starting near their first difference.</summary>
    public static string FormatChange(string old, string now)
    {
        var start = Math.Max(0, old.AsSpan().CommonPrefixLength(now) - LineContext);
        return $"{Cut(old)} -> {Cut(now)}";

        string Cut(string text) => (start > 0 ? "…" : "")
            + (text.Length - start > MaxInLine ? $"{text.AsSpan(start, MaxInLine)}…" : text[start..]);
    }

    public static string Shorten(string text) =>
        text.Length <= MaxShown ? text : $"{text[..MaxShown]}… ({text.Length - MaxShown} more characters)";
}
