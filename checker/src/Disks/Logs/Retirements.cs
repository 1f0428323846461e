using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>Detects key retirements, which remove a key from the sidecars and the writer registry.</summary>
internal static class Retirements
{
    /// <summary>
    /// Maps each retired data key to the log index of its retirement. Omits key ids under which a writer registers
    /// later.
    /// </summary>
    public static Dictionary<uint, ulong> FindCommitted(RunRecord run, DiskKeys keys)
    {
        var committed = CommittedLog.Of(run);
        var (retired, used) = (new Dictionary<uint, ulong>(), new Dictionary<uint, ulong>());
        foreach (var image in run.Disks)
        {
            foreach (var entry in KeyEntries.Of(image, keys).All)
            {
                if (ReadKey(entry, keys) is { } key && committed.IsCommitted(entry))
                    retired[key] = Math.Max(entry.Index, retired.GetValueOrDefault(key));
                foreach (var writer in OpenedEntries.EncryptionOf(entry, keys)?.Registrations ?? [])
                    used[writer.KeyId] = Math.Max(entry.Index, used.GetValueOrDefault(writer.KeyId));
            }
        }

        return retired.Where(key => used.GetValueOrDefault(key.Key) <= key.Value).ToDictionary();
    }

    private static uint? ReadKey(WalEntry entry, DiskKeys keys) =>
        OpenedEntries.TryPlain(entry, keys, out var plain) ? EncryptionEntry.FindRetiredKey(plain) : null;
}
