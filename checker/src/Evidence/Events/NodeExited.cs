using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node stopped working although the suite did not stop it (<see cref="RunEventKind.NodeExit"/>).</summary>
/// <param name="ExitCode">The exit code; null if the process stayed alive with its ports closed.</param>
/// <param name="Message">The last line that it printed, or the line in which it reported that it halted.</param>
[EventType("node-exited")]
internal sealed record NodeExited(int? ExitCode, string? Message) : EventData
{
    public const int SigKill = 9;

    /// <summary>The offset added to a signal's number in the exit code of a process that it killed.</summary>
    private const int SignalBase = 128;

    /// <summary>The number of the signal that ended the process, if one did.</summary>
    public int? Signal => ExitCode > SignalBase ? ExitCode - SignalBase : null;

    /// <summary>The node's last output lines, such as a panic and its stack. Empty in version 1 timelines.</summary>
    public ImmutableArray<string> Output { get; init; } = [];

    /// <summary>
    /// The whole seconds between the exit and its event, which waits while the supervisor is busy with the node.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal int SecondsAgo { get; init; }

    public override string Describe() =>
        ExitCode is null ? $"halted, alive with closed ports: {Message}" : $"exit {ExitCode}: {Message}";
}
