namespace Elastickv.Jepsen.Checker.Evidence.Events;

internal enum AdminResult
{
    Accepted,

    /// <summary>The node replied with an error.</summary>
    Refused,

    /// <summary>No reply came, which proves nothing about the call.</summary>
    Silent,
}
