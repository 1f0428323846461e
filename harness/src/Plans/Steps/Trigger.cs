using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>When a step begins: <see cref="Delay"/> after the first moment at which all that is given holds. All times are in seconds.</summary>
public sealed record Trigger
{
    private readonly ImmutableArray<string> _after = [];

    /// <summary>Not before this time, counted from the moment at which the cluster was up and the clients began.</summary>
    public TimeSpan? At { get; init; }

    /// <summary>Not before all these steps are done, however they went.</summary>
    public ImmutableArray<string> After
    {
        get => _after;
        init => _after = value.IsDefault ? [] : value;
    }

    /// <summary>Not before this step was begun; it may still go on. This is how one thing happens during another.</summary>
    public string? During { get; init; }

    /// <summary>Not before the log has grown by so many entries since all that came before.</summary>
    public int Entries { get; init; }

    /// <summary>Not before one of the nodes that run leads, and has committed something since.</summary>
    public bool Leader { get; init; }

    /// <summary>Not before no running node claims to lead: a leader without a quorum has stepped down.</summary>
    public bool NoLeader { get; init; }

    /// <summary>Not before every running node has a snapshot of all that was committed when the wait began.</summary>
    public bool Snapshot { get; init; }

    /// <summary>Not before any node has logged a line that holds this text since all that came before.</summary>
    public string? Log { get; init; }

    /// <summary>Not before this is observed, after all that came before.</summary>
    public Moment? On { get; init; }

    public TimeSpan Delay { get; init; }

    /// <summary>Whether it holds as soon as <paramref name="step"/> is done, and waits for nothing else.</summary>
    internal bool IsAtOnceAfter(string step) =>
        Awaited.All(id => id == step) && At is null && !WaitsForCluster && Delay == TimeSpan.Zero;

    /// <summary>Whether it waits for something that only the nodes can bring about.</summary>
    internal bool WaitsForCluster => Entries > 0 || Leader || NoLeader || Snapshot || Log is not null || On is not null;

    /// <summary>Every step that this one waits for.</summary>
    internal IEnumerable<string> Awaited => During is null ? After : After.Append(During);
}
