using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Something that a run did not test.</summary>
/// <param name="Name">The fault, workload, rollout step, command or check, as <c>--allow-skip</c> takes it.</param>
/// <param name="Why">The evidence or the remedy, for a person.</param>
public sealed record Untested(UntestedReason Reason, string Name, string Why)
{
    /// <summary>The name for all consistency checks of a run.</summary>
    internal const string Consistency = "consistency";

    /// <summary>The id of the known issue that prevented the test, if one did.</summary>
    public string? Issue { get; init; }

    /// <summary>The setting or scenario that the user's project declares as the test for a new flag or call.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? TestedBy { get; init; }

    /// <summary>
    /// The node whose stop resembles a known issue but could not be proven to be one; otherwise null.
    /// </summary>
    internal string? StoppedNode { get; init; }

    /// <summary>For an unknown format, the lines that would describe it in the file of <c>--formats</c>.</summary>
    internal ImmutableArray<InventoryLine> Lines { get; init; } = [];
}
