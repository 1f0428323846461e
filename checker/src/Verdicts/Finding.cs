using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>One thing a checker found, with what proves it.</summary>
/// <param name="Kind">Stable short name of the kind of finding, for grouping: <c>lost-write</c>, <c>canary-leak</c>, …</param>
/// <param name="Message">One sentence in an operator's words.</param>
public sealed record Finding(string Kind, string Message)
{
    /// <summary>Indices of the operations that prove it.</summary>
    public ImmutableArray<long> Operations { get; init; } = [];

    public string? Key { get; init; }

    public string? Node { get; init; }

    /// <summary>The label of the capture of the node's disk; several captures may show the same.</summary>
    public string? Capture { get; init; }

    /// <summary>Path within the node's disk image.</summary>
    public string? File { get; init; }

    /// <summary>Byte offset within <see cref="File"/>.</summary>
    public long? Offset { get; init; }

    /// <summary>When it happened, in nanoseconds since the start of the run, where no operation tells.</summary>
    public long? Time { get; init; }

    /// <summary>Whether it is no violation, but the reason why something could not be judged.</summary>
    public bool IsDoubt { get; init; }

    /// <summary>
    /// For an inconclusive finding that only reports something untested: its <see cref="Untested.Name"/>. A waiver
    /// of that name lifts the finding. For a violation of a model: the command and the rule that it broke. For an
    /// error that may only be reworded: a regular expression for it.
    /// </summary>
    public string? Subject { get; init; }

    /// <summary>For an inconclusive finding: the id of the known issue that prevented the check.</summary>
    public string? Issue { get; init; }

    /// <summary>
    /// What tells this bug from others of the same kind, such as the node's error or the way in which a file was
    /// forged. It is short, has no node, number or path, and becomes part of <see cref="Cause.Signature"/>.
    /// </summary>
    public string? Variant { get; init; }

    /// <summary>For a crash, the first stack frames in the node's own code, innermost first.</summary>
    public ImmutableArray<string> Frames { get; init; } = [];

    /// <summary>Whether it stands for further findings that its checker did not list. No known issue excuses it.</summary>
    internal bool IsRemainder { get; init; }

    /// <summary>
    /// How many violations it counts for: itself and those like it that are not listed. 0 if it only repeats a count.
    /// </summary>
    internal int Weight { get; init; } = 1;

    /// <summary>What a known issue may require of it, in place of words of its message.</summary>
    internal FindingFact? Fact { get; init; }

    /// <summary>For an error that may only be reworded: the narrowest meaning that fits the run.</summary>
    internal string? Means { get; init; }

    /// <summary>A more exact title for its cause than its kind gives. Different ones make different causes.</summary>
    internal string? Diagnosis { get; init; }

    /// <summary>The name of the wrong step that it reports, if the stored rows show one.</summary>
    internal string? Step { get; init; }

    /// <summary>Whether a model knows this difference exactly, and went on checking after it.</summary>
    internal bool IsDeviation { get; init; }

    /// <summary>What <c>check</c> prints. It may be plainer than the message, which known issues match.</summary>
    internal string Text { get => field ?? Message; init; }

    /// <summary>Where two replicas differ, the one that is not <see cref="Node"/>.</summary>
    internal string? OtherNode { get; init; }

    /// <summary>Where it is about one version of a row, the commit timestamp of that version.</summary>
    internal ulong? Version { get; init; }

    /// <summary>For something that the inventory lacks, the line that would list it.</summary>
    internal InventoryLine? Addition { get; init; }

    /// <summary>For an unknown format, whether it holds writes or rows of a key of the history.</summary>
    internal Predicate<string>? HidesKey { get; init; }

    /// <summary>The checker that found it. Only <see cref="CheckResult.Violations"/> sets this.</summary>
    internal string? Checker { get; init; }

    internal bool Is(params ReadOnlySpan<string> kinds) => kinds.Contains(Kind);
}
