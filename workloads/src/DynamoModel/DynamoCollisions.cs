using Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>The DynamoDB requests that can conflict.</summary>
internal static class DynamoCollisions
{
    public static CollisionTable Table { get; } = new(RequestTable.Dynamo, ServiceCollisions.Create, Check);

    private static void Check(CollisionSubject subject, string request)
    {
        var samples = ServiceCollisions.CheckModel(subject, request, all => new DynamoSpecification(all));
        var created = samples.Where(one => one.Operation == "CreateTable")
            .Select(one => $"{one.Request["TableName"]}").Where(ServiceCollisions.IsOwn);
        if (DynamoTables.NamesIn(samples[^1].Request).Except([DynamoApi.Table, .. created], StringComparer.Ordinal).Any())
        {
            throw new FormatException(
                $"the table is unknown: use {DynamoApi.Table}, or create jepsen-${{group}} in a row above");
        }
    }
}
