using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.DynamoModel;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.RedisModel;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3Model;
using Elastickv.Jepsen.Workloads.SqsModel;

namespace Elastickv.Jepsen.Workloads;

/// <summary>Checks the races in users' request tables, and finds the workloads that send them.</summary>
internal static class UserRaces
{
    private static readonly (WorkloadKind Kind, CollisionTable Table)[] Senders =
    [
        (RedisModelWorkload.Kind, RedisCollisions.Table),
        (DynamoModelWorkload.Kind, DynamoCollisions.Table),
        (SqsModelWorkload.Kind, SqsCollisions.Table),
        (S3ModelWorkload.Kind, S3Collisions.Table),
    ];

    /// <summary>The names of the workloads for which a file has races.</summary>
    /// <exception cref="MalformedInputException">There is none for a protocol.</exception>
    public static List<string> ListWorkloads(RaceFile file) =>
    [
        .. TableStatement.ReadAll(file.Text).Where(one => one.Keyword is "race" or "watch")
            .DistinctBy(row => row.Protocol, StringComparer.Ordinal)
            .Select(row => Array.Find(Senders, one => one.Table.Protocol == row.Protocol).Kind?.Name
                ?? throw new MalformedInputException(
                    file.Name, row.Line, "no model checks this race: use protocol redis, dynamodb, sqs or s3")),
    ];

    /// <exception cref="MalformedInputException">A line is wrong, or no model can check it.</exception>
    public static void Check(IReadOnlyList<RaceFile> files)
    {
        var workloads = files.SelectMany(ListWorkloads).ToList();
        foreach (var (_, table) in Senders.Where(one => workloads.Contains(one.Kind.Name)))
            _ = RaceTable.Read(table, files);
    }
}
