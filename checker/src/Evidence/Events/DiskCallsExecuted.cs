using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The names of the disk calls that an instrumented node executed during a part of a run.</summary>
[EventType(Note)]
internal sealed record DiskCallsExecuted(string During, ImmutableArray<string> Points) : EventData
{
    public const string Note = "disk-calls-executed";

    public const string FirstStart = "first-start";

    /// <summary>The run stage in which a node restarts after being killed at an instrumented crash point.</summary>
    public const string Recovery = "recovery";

    public override string Describe() => $"{Points.Length} different disk calls during {During}";
}
