namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>How an admin call ended.</summary>
public enum AdminResult
{
    Accepted,

    /// <summary>The node replied with an error.</summary>
    Refused,

    /// <summary>No reply came, which proves nothing about the call.</summary>
    Silent,
}
