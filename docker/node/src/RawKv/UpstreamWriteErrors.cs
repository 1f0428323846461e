using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.RawKv;

/// <summary>The fixed statuses with which upstream answers a failed RawKV write.</summary>
internal static class UpstreamWriteErrors
{
    private const string NotAdmitted = "Route unavailable";

    /// <summary>Only a write that found no leader is known to have failed.</summary>
    public static RpcException Hide(RpcException error) =>
        error.Message is NotAdmitted or "leader not found"
            ? new(RpcCode.Unavailable, NotAdmitted)
            : new(RpcCode.Unknown, "Operation outcome unknown");
}
