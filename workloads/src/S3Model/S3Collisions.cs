using System.Collections.Immutable;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.S3Model;

/// <summary>The S3 requests that can conflict.</summary>
internal static class S3Collisions
{
    private const string Key = "\"Key\":\"$group/$a\"", Body = "\"Body\":\"$canary\",\"Size\":$size";
    private const string Own = "\"Bucket\":\"jepsen-$group\"";

    private const string Put = $$"""PutObject { {{Key}},{{Body}} }""", Get = $$"""GetObject { {{Key}} }""";
    private const string List = """ListObjectsV2 { "Prefix":"$group/" }""";
    private const string CreateBucket = $$"""CreateBucket { {{Own}} }""";
    private const string ListOwn = $$"""ListObjectsV2 { {{Own}},"Prefix":"$group/" }""";

    private static readonly ImmutableArray<CollisionRow> OnObject =
    [
        Put,
        $$"""PutObject { {{Key}},{{Body}},"IfNoneMatch":"*" }""",
        new($$"""PutObject { "Key":"$group/$b",{{Body}} }""", List),
        $$"""DeleteObject { {{Key}} }""",
        CollisionRow.Passive(Get),
        CollisionRow.Passive(List),
    ];

    private static readonly ImmutableArray<CollisionRow> OnBucket =
        [CreateBucket, $$"""DeleteBucket { {{Own}} }""", $$"""PutObject { {{Own}},{{Key}},{{Body}} }"""];

    public static CollisionTable Table { get; } = new(
    [
        new("no-object", [], OnObject, [Get]),
        new("object", [Put], OnObject, [Get]),
        new($"{CollisionSubject.Lifecycle}-bucket", [CreateBucket], OnBucket, [CreateBucket, ListOwn]),
        new($"{CollisionSubject.Lifecycle}-no-bucket", [], OnBucket, [CreateBucket, ListOwn]),
    ],
    ServiceCollisions.Create)
    {
        IllegalNames = [NameSet.Binary],
    };
}
