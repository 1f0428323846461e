using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Nemesis.Admin;

/// <summary>Makes a call that should be refused.</summary>
internal static class Refusal
{
    /// <summary>Checks whether an error means that no reply arrived: a timeout or an unavailable server.</summary>
    public static bool IsUnanswered(GrpcException? refusal) => refusal?.Status is GrpcStatus.DeadlineExceeded or GrpcStatus.Unavailable;

    /// <summary>Makes a call and returns its gRPC error, or null if it succeeded.</summary>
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
