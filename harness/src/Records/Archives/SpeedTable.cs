using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Reads recent runs' performance figures from the archive's <c>latencies</c> table.</summary>
internal static class SpeedTable
{
    private const string Newest =
        """
        select started, node_commit, phase, function, latencies.seconds, ok, failed, info, median_ms, p95_ms, p99_ms,
          max_ms, node_program, node_digest
        from latencies join runs on runs.id = latencies.run
        where run in (select id from runs order by started desc, id desc limit @most)
        order by started, runs.id
        """;

    public static async Task<ImmutableArray<RunSpeed>> ReadAsync(SqlSession session, int most) =>
    [
        .. await session.ReadAsync(
            Newest,
            row => new RunSpeed(
                row.GetFieldValue<DateTimeOffset>(0),
                new ArchivedBuild(row.OptionalText(12) ?? "", row.OptionalText(1), row.OptionalText(13)),
                new PhaseSpeed(row.GetString(2), row.GetString(3), row.GetDouble(4))
                {
                    Ok = row.GetInt64(5),
                    Failed = row.GetInt64(6),
                    Info = row.GetInt64(7),
                    Median = row.OptionalNumber(8),
                    Percentile95 = row.OptionalNumber(9),
                    Percentile99 = row.OptionalNumber(10),
                    Maximum = row.OptionalNumber(11),
                }),
            ("most", (long)most)),
    ];
}
