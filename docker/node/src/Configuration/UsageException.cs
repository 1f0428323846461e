namespace Elastickv.Node.Configuration;

/// <summary>The command line cannot be read: usage on stderr, exit code 2 (spec §10.3).</summary>
public sealed class UsageException(string message) : Exception(message)
{
    /// <summary>False if the message has the remedy and the list of flags would only hide it.</summary>
    internal bool ShowsUsage { get; init; } = true;
}
