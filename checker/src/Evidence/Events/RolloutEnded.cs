namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A rollout step ended (<see cref="RunEventKind.RolloutEnd"/>).</summary>
[EventType("rollout-ended")]
internal sealed record RolloutEnded(RolloutResult Result) : EventData
{
    public int? Attempts { get; init; }

    /// <summary>The storage key that the step made active, if it made one.</summary>
    public uint? StorageKey { get; init; }

    /// <summary>The Raft key that the step made active, if it made one.</summary>
    public uint? RaftKey { get; init; }

    /// <summary>A description of the completed step's effect.</summary>
    public string? Note { get; init; }

    /// <summary>The node's reason, if it kept refusing a legal step while the cluster was healthy.</summary>
    public string? Refusal { get; init; }

    public override string Describe() => Result switch
    {
        RolloutResult.Done => $"{RolloutOutcome.Done}: {Note}",
        RolloutResult.NotDone => $"{RolloutOutcome.NotDone} after {Attempts} attempts",
        _ => $"{RolloutOutcome.Unavailable}: {Note ?? "the node has no such call"}",
    };
}
