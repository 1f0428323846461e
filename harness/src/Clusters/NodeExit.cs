using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>How a node's process ended.</summary>
/// <param name="ExitCode">The exit code, or 128 plus the signal number.</param>
/// <param name="Requested">Whether the suite ended it.</param>
/// <param name="LastLine">The last line of its log.</param>
internal sealed record NodeExit(int ExitCode, bool Requested, string? LastLine)
{
    /// <summary>Whether the process ended because its host went down.</summary>
    public bool WithHost { get; init; }

    /// <summary>
    /// The output that explains the exit: the process's last lines, or the beginning of a crash report.
    /// </summary>
    public ImmutableArray<string> Output { get; init; } = [];

    /// <summary>The system's timestamp of an unrequested exit.</summary>
    internal long? EndedAt { get; init; }

    /// <summary>Whether the node shut down cleanly on request. False for a node without a SIGTERM handler.</summary>
    public bool IsOrderly => Requested && ExitCode == 0;

    internal NodeExit StampIfUnrequested() =>
        Requested ? this : this with { EndedAt = TimeProvider.System.GetTimestamp() };
}
