using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A violation or inconclusive result that a checker reports, with its evidence.</summary>
/// <param name="Kind">Stable short name of the kind of finding, for grouping: <c>lost-write</c>, <c>canary-leak</c>, …</param>
/// <param name="Message">One sentence in an operator's words.</param>
public sealed record Finding(string Kind, string Message)
{
    /// <summary>The history indices of the operations that prove the finding.</summary>
    public ImmutableArray<long> Operations { get; init; } = [];

    public string? Key { get; init; }

    public string? Node { get; init; }

    /// <summary>
    /// The label of the disk capture in which this was found. Several captures may show the same problem.
    /// </summary>
    public string? Capture { get; init; }

    /// <summary>Path within the node's disk image.</summary>
    public string? File { get; init; }

    /// <summary>The known path of <see cref="File"/>, if the build has renamed it.</summary>
    internal string? KnownFile { get; init; }

    /// <summary>Byte offset within <see cref="File"/>.</summary>
    public long? Offset { get; init; }

    /// <summary>The time in nanoseconds of the run, for a finding without operations that date it.</summary>
    public long? Time { get; init; }

    /// <summary>Whether this finding is inconclusive rather than a violation.</summary>
    public bool IsDoubt { get; init; }

    /// <summary>
    /// What the finding is about. For a coverage gap, this is the <see cref="Untested.Name"/> that waives it. For a
    /// model violation, it is the command and rule.
    /// </summary>
    public string? Subject { get; init; }

    /// <summary>For an inconclusive finding: the id of the known issue that prevented the check.</summary>
    public string? Issue { get; init; }

    /// <summary>
    /// A short text that distinguishes this bug from others of its kind, such as the node's error. It has no node,
    /// number or path, and becomes part of <see cref="Cause.Signature"/>.
    /// </summary>
    public string? Variant { get; init; }

    /// <summary>For a crash, the first stack frames in the node's own code, innermost first.</summary>
    public ImmutableArray<string> Frames { get; init; } = [];

    /// <summary>
    /// Whether this finding represents further unlisted ones, in which case no known issue can account for it.
    /// </summary>
    internal bool IsRemainder { get; init; }

    /// <summary>
    /// The number of violations that this finding represents, including similar unlisted ones; 0 if it only repeats a
    /// count.
    /// </summary>
    internal int Weight { get; init; } = 1;

    /// <summary>A structured property that known issues can match instead of the message text.</summary>
    internal FindingFact? Fact { get; init; }

    /// <summary>
    /// A more specific title for the cause than the kind provides. Findings with different diagnoses are grouped
    /// separately.
    /// </summary>
    internal string? Diagnosis { get; init; }

    /// <summary>The request whose reply or effect is wrong, if the checker can tell.</summary>
    internal WrongRequest? Wrong { get; init; }

    /// <summary>Whether this is a known, exactly modelled API deviation after which checking continued.</summary>
    internal bool IsDeviation { get; init; }

    /// <summary>
    /// The wording that the <c>check</c> command prints. Known issues are matched against the message instead.
    /// </summary>
    internal string Text { get => field ?? Message; init; }

    /// <summary>The replica that disagrees with <see cref="Node"/>, for a replica difference.</summary>
    internal string? OtherNode { get; init; }

    /// <summary>The commit timestamp of the row version concerned, if any.</summary>
    internal ulong? Version { get; init; }

    /// <summary>The suggested format inventory entry, for a finding about an unknown format.</summary>
    internal InventoryLine? Addition { get; init; }

    /// <summary>The name of the reporting checker. Only <see cref="CheckResult.Violations"/> sets it.</summary>
    internal string? Checker { get; init; }

    internal bool Is(params ReadOnlySpan<string> kinds) => kinds.Contains(Kind);
}
