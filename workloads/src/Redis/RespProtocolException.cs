namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>Thrown when a reply is not valid RESP2 or exceeds the limits of <see cref="RespReader"/>.</summary>
internal sealed class RespProtocolException(string message) : Exception(message);
