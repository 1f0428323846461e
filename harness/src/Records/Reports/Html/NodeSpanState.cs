namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>The node states drawn on the HTML report's timeline.</summary>
internal static class NodeSpanState
{
    /// <summary>Stopped by a fault.</summary>
    public const string Down = "down";

    public const string Paused = "paused";

    /// <summary>The node kept running under a fault, such as one of its links, clock or keys.</summary>
    public const string Hindered = "hindered";

    /// <summary>The node halted, exited or refused to start, and that was a violation.</summary>
    public const string Halted = "halted";

    /// <summary>The node exited or refused to start legitimately, as with a damaged sidecar.</summary>
    public const string Refused = "refused";

    /// <summary>The node considered itself leader.</summary>
    public const string Leader = "leader";
}
