namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The details of <see cref="RunEventKind.NodeStart"/> events, which give the outcome of a start.</summary>
internal static class StartOutcome
{
    public const string Ready = "ready";

    /// <summary>
    /// The start of the event text for a node that exited during startup. Its exit code and last log line follow.
    /// </summary>
    public const string Refused = "refused: ";

    /// <summary>The node neither answered nor exited in time.</summary>
    public const string Silent = "silent";
}
