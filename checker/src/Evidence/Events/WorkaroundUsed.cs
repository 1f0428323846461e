using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The suite applied or attempted a workaround for a known issue, on the event's nodes or, if it lists none, on all.
/// </summary>
/// <param name="Issue">The id of the issue that asks for it.</param>
[EventType("workaround-used")]
internal sealed record WorkaroundUsed(string Workaround, string Issue) : EventData
{
    public const string Kind = "workaround";

    /// <summary>The <c>raft_applied_index</c> that the suite wrote into the node's sidecar.</summary>
    public ulong? SidecarIndex { get; init; }

    /// <summary>
    /// The data key ids under which the suite registered writers. These keys may not exist in the cluster.
    /// </summary>
    public ImmutableArray<uint> Keys { get; init; } = [];

    /// <summary>The reason why the workaround could not be completed; null on success.</summary>
    public string? Failure { get; init; }

    /// <summary>The error with which the build rejected the workaround, as a fixed build may; otherwise null.</summary>
    public string? Refusal { get; init; }

    /// <summary>The id of the fault or rollout step that waited for the workaround.</summary>
    public string? Step { get; init; }

    /// <summary>A description of what the run avoids instead, because the build rejected the workaround.</summary>
    [JsonInclude]
    internal string? Fallback { get; init; }

    /// <summary>Whether the workaround failed or was rejected, so that the bug can still occur.</summary>
    internal bool IsUndone => Failure is not null || Refusal is not null;

    public static IEnumerable<WorkaroundUsed> In(IEnumerable<RunEvent> timeline) =>
        timeline.Select(recorded => recorded.Data).OfType<WorkaroundUsed>();

    public override string Describe() =>
        $"for known issue {Issue}"
        + (SidecarIndex is null ? "" : $"; sidecar index {SidecarIndex}")
        + (Keys.IsEmpty ? "" : $"; keys {string.Join(", ", Keys)}")
        + (Refusal is null ? "" : $"; skipped, because this build refuses it: {Refusal}")
        + (Fallback is null ? "" : $"; instead, {Fallback}")
        + (Failure is null ? "" : $"; failed: {Failure}");
}
