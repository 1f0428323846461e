using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node was started (<see cref="RunEventKind.NodeStart"/>).</summary>
[EventType("node-started")]
internal sealed record NodeStarted(StartResult Result) : EventData
{
    /// <summary>The exit code of a node that refused to start.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The last line that a refusing node printed.</summary>
    public string? Message { get; init; }

    /// <summary>The last lines that a refusing node printed during this start. Empty in version 1 timelines.</summary>
    public ImmutableArray<string> Output { get; init; } = [];

    public override string Describe() => Result switch
    {
        StartResult.Ready => StartOutcome.Ready,
        StartResult.Refused => $"{StartOutcome.Refused}exit {ExitCode}: {Message}",
        _ => StartOutcome.Silent,
    };
}
