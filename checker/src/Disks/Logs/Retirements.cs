using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>Whether a key may have been retired, which removes it from the sidecars and its rows from the writer registry.</summary>
internal static class Retirements
{
    /// <summary>Opcode, wire version and sub-tag of the entry that retires a key (spec §6).</summary>
    private static ReadOnlySpan<byte> RetireEntry => [5, 1, 3];

    /// <summary>The timeline tells, or a log does: copied disks come without a timeline.</summary>
    public static bool AreIn(RunRecord run, DiskKeys keys)
    {
        var isFound = KeyRetirement.IsIn(run.Timeline);
        foreach (var image in run.Disks.TakeWhile(_ => !isFound))
        {
            DiskWalk.Entries(image, new AuditNotes(), entry =>
                isFound = isFound || (OpenedEntries.TryPlain(entry, keys, out var plain) && plain.StartsWith(RetireEntry)));
        }

        return isFound;
    }
}
