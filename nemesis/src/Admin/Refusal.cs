using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Nemesis.Admin;

/// <summary>Makes a call that should be refused.</summary>
internal static class Refusal
{
    /// <summary>Whether a call got no reply at all.</summary>
    public static bool IsSilence(GrpcException? refusal) => refusal?.Status is GrpcStatus.DeadlineExceeded or GrpcStatus.Unavailable;

    /// <summary>The refusal; null if there was none.</summary>
    public static async Task<GrpcException?> OfAsync(Func<CancellationToken, Task> call, CancellationToken cancellationToken)
    {
        try
        {
            await call(cancellationToken);
            return null;
        }
        catch (GrpcException refusal)
        {
            return refusal;
        }
    }
}
