using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;

namespace Elastickv.Jepsen.Checker.Formats.Accounts;

/// <summary>Finds the explained byte ranges of Pebble WALs, manifests and SSTables.</summary>
internal static class PebbleAccount
{
    /// <summary>
    /// Accounts for a log's chunks, and for the remains of an older log after them if the file was recycled.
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
    /// Accounts for all of an undamaged SSTable, whose blocks are contiguous, or for the readable parts of a damaged
    /// one.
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
