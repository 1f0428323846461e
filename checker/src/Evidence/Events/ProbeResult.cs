namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>How a node reacted to a probe.</summary>
public enum ProbeResult
{
    /// <summary>The situation did not arise, or no answer to the point came.</summary>
    Inconclusive,

    /// <summary>It started, carried out the call, or returned a value.</summary>
    Accepted,

    Refused,

    /// <summary>The build lacks the optional feature or tool.</summary>
    Unsupported,
}
