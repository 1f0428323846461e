using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>A timeline event other than a client operation, such as a fault, rollout step or node exit.</summary>
/// <param name="Time">Nanoseconds since the start of the run, on the same clock as the history.</param>
/// <param name="Kind">One of <see cref="RunEventKind"/>.</param>
/// <param name="Name">What it is about: a fault, a rollout step, a phase, a node.</param>
/// <param name="Detail">The event in words, for people only. Code reads <see cref="Data"/>.</param>
public sealed record RunEvent(long Time, string Kind, string Name, ImmutableArray<string> Nodes, string? Detail)
{
    /// <summary>The version of the timeline format that this suite writes. Version 1 had no typed fields.</summary>
    public const int CurrentVersion = 2;

    /// <summary>
    /// The event's typed fields, or null if it has none. If they were not set, as in version 1 timelines, they are
    /// parsed from the <c>Detail</c> text.
    /// </summary>
    public EventData? Data { get => field ?? TimelineUpgrade.Parse(Kind, Name, Detail); init; }

    public static RunEvent Of(long time, string kind, string name, ImmutableArray<string> nodes, EventData data) =>
        new(time, kind, name, nodes, data.Describe()) { Data = data };

    /// <summary>Compares events by value, so that a version 1 event equals its upgraded form.</summary>
    public bool Equals(RunEvent? other) =>
        other is not null
        && (Time, Kind, Name, Nodes, Detail, Data) == (other.Time, other.Kind, other.Name, other.Nodes, other.Detail, other.Data);

    public override int GetHashCode() => HashCode.Combine(Time, Kind, Name, Detail);
}
