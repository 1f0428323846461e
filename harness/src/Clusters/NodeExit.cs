using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>How a node's process ended.</summary>
/// <param name="ExitCode">Its exit code; 128 + signal if a signal ended it.</param>
/// <param name="Requested">Whether the suite ended it.</param>
/// <param name="LastLine">The last line of its log.</param>
public sealed record NodeExit(int ExitCode, bool Requested, string? LastLine)
{
    /// <summary>Whether the machine that it ran on went down, and it with that.</summary>
    public bool WithHost { get; init; }

    /// <summary>The lines that explain its end: the last ones of this life, or a crash report from its start.</summary>
    public ImmutableArray<string> Output { get; init; } = [];

    /// <summary>Whether it shut down by itself when asked to. A node without a handler for SIGTERM does not.</summary>
    public bool IsOrderly => Requested && ExitCode == 0;
}
