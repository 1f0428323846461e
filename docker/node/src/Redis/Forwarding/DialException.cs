namespace Elastickv.Node.Redis.Forwarding;

/// <summary>Connecting to the leader failed, so the command was not sent.</summary>
public sealed class DialException(string message) : Exception(message);
