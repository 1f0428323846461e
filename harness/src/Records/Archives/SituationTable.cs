using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>The table <c>situations</c>.</summary>
internal static class SituationTable
{
    /// <summary>Older runs are forgotten, so that what they reached is tried again on newer builds.</summary>
    private const long Remembered = 1_000;

    /// <summary>Seeds are stored as text without leading zeros, so a shorter one is smaller.</summary>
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
            ("most", Remembered));
        return rows.ToDictionary();
    }
}
