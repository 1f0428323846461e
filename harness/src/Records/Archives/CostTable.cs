using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Harness.Records.Archives;

internal static class CostTable
{
    /// <exception cref="ArchiveException">The archive cannot be used.</exception>
    public static Task AddAsync(SqlArchive archive, CostReport report, CancellationToken cancellationToken) =>
        archive.InTransactionAsync(
            session => session.ScalarAsync(
                "insert into costs values (@started, @report)",
                ("started", report.Started),
                ("report", report.ToJson())),
            cancellationToken);

    /// <summary>Returns the most recent reports, oldest first.</summary>
    /// <exception cref="ArchiveException">The archive cannot be used.</exception>
    public static async Task<ImmutableArray<CostReport>> ReadAsync(
        SqlArchive archive, int most, CancellationToken cancellationToken)
    {
        const string Newest = "select report from costs order by started desc limit @most";
        var texts = await archive.InTransactionAsync(
            session => session.ReadAsync(Newest, row => row.GetString(0), ("most", (long)most)), cancellationToken);
        return [.. texts.Select(CostReport.Parse).OfType<CostReport>().Reverse()];
    }
}
