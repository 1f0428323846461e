using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The suite worked around a known issue. The event's nodes are those that it was done for, or left undone for. No
/// nodes means all of them.
/// </summary>
/// <param name="Workaround">The name of the workaround.</param>
/// <param name="Issue">The id of the issue that asks for it.</param>
[EventType("workaround-used")]
public sealed record WorkaroundUsed(string Workaround, string Issue) : EventData
{
    public const string Kind = "workaround";

    /// <summary>The <c>raft_applied_index</c> that the suite wrote into the node's sidecar.</summary>
    public ulong? SidecarIndex { get; init; }

    /// <summary>The keys under which the suite registered writers. The cluster need not have them.</summary>
    public ImmutableArray<uint> Keys { get; init; } = [];

    /// <summary>How many forwarded writes were acknowledged.</summary>
    public int? Writes { get; init; }

    /// <summary>Why it could not be completed, for a person; null if it was.</summary>
    public string? Failure { get; init; }

    /// <summary>The error of a build that does not allow it, as one without the bug may not; otherwise null.</summary>
    public string? Refusal { get; init; }

    /// <summary>The id of the fault, or the rollout step, that waited for it.</summary>
    public string? Step { get; init; }

    /// <summary>What the run avoids because of the refusal, for a person.</summary>
    [JsonInclude]
    internal string? Fallback { get; init; }

    /// <summary>Whether the bug can show after all.</summary>
    internal bool IsUndone => Failure is not null || Refusal is not null;

    public static IEnumerable<WorkaroundUsed> In(IEnumerable<RunEvent> timeline) =>
        timeline.Select(recorded => recorded.Data).OfType<WorkaroundUsed>();

    public override string Describe() =>
        $"for known issue {Issue}"
        + (SidecarIndex is null ? "" : $"; sidecar index {SidecarIndex}")
        + (Keys.IsEmpty ? "" : $"; keys {string.Join(", ", Keys)}")
        + (Writes is null ? "" : $"; forwarded writes: {Writes}")
        + (Refusal is null ? "" : $"; skipped, because this build refuses it: {Refusal}")
        + (Fallback is null ? "" : $"; instead, {Fallback}")
        + (Failure is null ? "" : $"; failed: {Failure}");
}
