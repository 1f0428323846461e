using Elastickv.Jepsen.Checker.Consistency.Services.S3;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.S3Model;

internal static class S3Collisions
{
    public static CollisionTable Table { get; } = new(RequestTable.S3, ServiceCollisions.Create, Check)
    {
        IllegalNames = [NameSet.Binary],
    };

    private static void Check(CollisionSubject subject, string request)
    {
        var samples = ServiceCollisions.CheckModel(subject, request, _ => new S3Specification());
        var body = samples[^1].Request;
        var bucket = $"{body[S3Bucket.Member]}";
        if (bucket != $"{samples[0].Request[S3Bucket.Member]}"
            || (bucket is not "" && !ServiceCollisions.IsOwn(bucket)))
            throw new FormatException("the Bucket is wrong: give jepsen-${group} in all rows of a section, or in none");
        if (body["CopySource"] is { } source && (bucket is not "" || !ServiceCollisions.IsOwn($"{source}")))
            throw new FormatException("the CopySource is wrong: give a plain key such as ${group}/x, and no Bucket");
        if (body.ContainsKey("Body") && !body.ContainsKey("Size"))
            throw new FormatException("the Body has no Size: add \"Size\":${size}");
    }
}
