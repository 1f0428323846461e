namespace Elastickv.Jepsen.Checker.Evidence.Events;

internal enum ProbeResult
{
    /// <summary>The probed situation did not arise, or no relevant response came.</summary>
    Inconclusive,

    /// <summary>The node started, carried out the call, or returned a value.</summary>
    Accepted,

    Refused,

    /// <summary>The build lacks the optional feature or tool.</summary>
    Unsupported,
}
