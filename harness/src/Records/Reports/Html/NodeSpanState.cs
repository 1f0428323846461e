namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>What a node was, for a time.</summary>
internal static class NodeSpanState
{
    /// <summary>Stopped by a fault.</summary>
    public const string Down = "down";

    /// <summary>Alive, but kept from doing anything.</summary>
    public const string Paused = "paused";

    /// <summary>At work under a fault that does not stop it: of its links, its clock, its keys.</summary>
    public const string Hindered = "hindered";

    /// <summary>It ended by itself, or refused to start.</summary>
    public const string Halted = "halted";

    /// <summary>The same where that is no violation, as with a damaged sidecar.</summary>
    public const string Refused = "refused";

    /// <summary>It thought that it led.</summary>
    public const string Leader = "leader";
}
