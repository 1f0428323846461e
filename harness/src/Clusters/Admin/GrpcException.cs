namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>
/// A failed gRPC call, with the server's status or a client-side <see cref="GrpcStatus.Unavailable"/> or
/// <see cref="GrpcStatus.DeadlineExceeded"/>.
/// </summary>
internal sealed class GrpcException : Exception
{
    public GrpcException(GrpcStatus status, string message, Exception? innerException = null)
        : base(message, innerException) => Status = status;

    public GrpcStatus Status { get; }
}
