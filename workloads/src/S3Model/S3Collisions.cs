using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.S3Model;

/// <summary>The S3 requests that can conflict.</summary>
internal static class S3Collisions
{
    public static CollisionTable Table { get; } = new(RaceTable.ReadShipped(RequestTable.S3), ServiceCollisions.Create)
    {
        IllegalNames = [NameSet.Binary],
    };
}
