using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>
/// The start conditions of a step, which begins <see cref="Delay"/> after all of them are met. Plan files give times in
/// seconds.
/// </summary>
internal sealed record Trigger
{
    private readonly ImmutableArray<string> _after = [];

    /// <summary>The earliest start time, measured from the start of the workload.</summary>
    public TimeSpan? At { get; init; }

    /// <summary>The ids of the steps that must have finished, successfully or not.</summary>
    public ImmutableArray<string> After
    {
        get => _after;
        init => _after = value.IsDefault ? [] : value;
    }

    /// <summary>The id of a step that must have started, used to overlap two steps.</summary>
    public string? During { get; init; }

    /// <summary>The number of entries by which the log must grow after the preceding steps.</summary>
    public int Entries { get; init; }

    /// <summary>Whether to wait until a running node is leader and has committed a new entry.</summary>
    public bool Leader { get; init; }

    /// <summary>
    /// Whether to wait until no running node claims leadership, as when a leader without a quorum steps down.
    /// </summary>
    public bool NoLeader { get; init; }

    /// <summary>
    /// Whether to wait until every running node has a snapshot of all entries committed when the wait began.
    /// </summary>
    public bool Snapshot { get; init; }

    /// <summary>Text that some node must log after the preceding steps.</summary>
    public string? Log { get; init; }

    /// <summary>A cluster event that must be observed after the preceding steps.</summary>
    public Moment? On { get; init; }

    public TimeSpan Delay { get; init; }

    /// <summary>Checks whether the trigger waits for nothing other than <paramref name="step"/>.</summary>
    internal bool IsAtOnceAfter(string step) =>
        Awaited.All(id => id == step) && At is null && !WaitsForCluster && Delay == TimeSpan.Zero;

    /// <summary>Whether any condition depends on the cluster's state instead of time or other steps.</summary>
    internal bool WaitsForCluster => Entries > 0 || Leader || NoLeader || Snapshot || Log is not null || On is not null;

    /// <summary>The ids of all steps on which this trigger depends.</summary>
    internal IEnumerable<string> Awaited => During is null ? After : After.Append(During);
}
