using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>Classifies errors from workarounds' writer registrations, which stricter builds reject.</summary>
internal static class Registrations
{
    /// <summary>Checks whether an error from a stable leader means that it never accepts such a registration.</summary>
    public static bool IsRefusal(GrpcException failure) => failure.Status
        is GrpcStatus.FailedPrecondition or GrpcStatus.InvalidArgument or GrpcStatus.NotFound
        or GrpcStatus.PermissionDenied or GrpcStatus.Unimplemented;
}
