using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Counts how many archived runs reached each coverage situation.</summary>
internal static class SituationTable
{
    /// <summary>
    /// The number of recent runs counted. Older ones are ignored, so that their situations are retried on newer builds.
    /// </summary>
    private const long MaxRuns = 1_000;

    /// <summary>
    /// The query that counts runs per situation. Seeds are stored as text, so they are compared by length first.
    /// </summary>
    private const string Counts =
        """
        select phase, event, role, faults, count(*) from situations
        where run in (
          select id from runs
          where folder like @folder and (length(seed) < length(@seed) or (length(seed) = length(@seed) and seed < @seed))
          order by started desc, id desc limit @most)
        group by phase, event, role, faults
        """;

    public static async Task<IReadOnlyDictionary<Situation, int>> ReadAsync(SqlSession session, string name, ulong belowSeed)
    {
        var rows = await session.ReadAsync(
            Counts,
            row => (new Situation(row.GetString(0), row.GetString(1), row.GetString(2), row.GetString(3)), (int)row.GetInt64(4)),
            ("folder", $"{name}/%"),
            ("seed", belowSeed.ToString(CultureInfo.InvariantCulture)),
            ("most", MaxRuns));
        return rows.ToDictionary();
    }
}
