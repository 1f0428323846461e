using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>The DynamoDB requests that can conflict.</summary>
internal static class DynamoCollisions
{
    public static CollisionTable Table { get; } =
        new(RaceTable.ReadShipped(RequestTable.Dynamo), ServiceCollisions.Create);
}
