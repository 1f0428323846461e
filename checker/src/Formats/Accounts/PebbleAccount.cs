using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;

namespace Elastickv.Jepsen.Checker.Formats.Accounts;

/// <summary>Classifies the byte ranges of Pebble WALs, manifests and SSTables as parsed data or leftovers.</summary>
internal static class PebbleAccount
{
    /// <summary>
    /// Marks a Pebble log's chunks as parsed. In a recycled file, marks the older log's remains as leftovers.
    /// </summary>
    public static void AddLog(DiskFile file, FileAccount account)
    {
        var log = new LogFile(file);
        foreach (var _ in log.Records())
            continue;
        account.Parsed.Add(log.Chunks);
        foreach (var (start, end) in OlderLog.RangesAfter(file, log.End))
            account.Residue.Add(start, end);
    }

    /// <summary>
    /// Marks an SSTable's bytes as parsed. That covers all of an undamaged table, whose blocks are contiguous, but only
    /// the readable parts of a damaged one.
    /// </summary>
    public static void AddTable(DiskFile file, FileAccount account)
    {
        using var table = new TableFile(file);
        foreach (var _ in table.Operations())
            continue;
        if (table.Damage.Count == 0)
            account.Parsed.Add(0, file.Length);
        else
            account.Parsed.Add(table.Known());
    }
}
