using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>Some workarounds register writers that a stricter build does not accept.</summary>
internal static class Registrations
{
    /// <summary>Whether the error, from a steady leader, says that it never accepts such a registration.</summary>
    public static bool IsRefusal(GrpcException failure) => failure.Status
        is GrpcStatus.FailedPrecondition or GrpcStatus.InvalidArgument or GrpcStatus.NotFound
        or GrpcStatus.PermissionDenied or GrpcStatus.Unimplemented;
}
