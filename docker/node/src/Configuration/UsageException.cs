namespace Elastickv.Node.Configuration;

/// <summary>The command line cannot be read: usage on stderr, exit code 2 (spec §10.3).</summary>
public sealed class UsageException(string message) : Exception(message)
{
    /// <summary>Whether to print the flag list. False if it would bury the remedy in the message.</summary>
    internal bool ShowsUsage { get; init; } = true;
}
