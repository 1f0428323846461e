using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>Names the checks that are off where the format is unknown.</summary>
internal static class UnknownPlaces
{
    /// <summary>Lists the stores and snapshots whose rows the third layer passes by.</summary>
    public static List<RowSource> ListSources(DiskImage image)
    {
        var sources = new List<RowSource>();
        if (image.Files.Any(file => file.UnknownFormat is not null))
        {
            DiskWalk.Guard(image, new AuditNotes(), "", () =>
                sources.AddRange(RowSources.All(image).Where(source => source.File.UnknownFormat is not null)));
        }

        return sources;
    }

    public static void Name(DiskFile file, AuditNotes notes)
    {
        if (file.KnownPath != file.Path)
            notes.SwitchOff(BlindChecks.KnownFiles, new($"names such as {file.Path}, so it finds no leftovers"));
        if (file.UnknownFormat is not { } format)
            return;
        string[] checks = Places.Of(file.KnownPath) switch
        {
            Place.Store => [BlindChecks.StoreRows, BlindChecks.Replicas, BlindChecks.Registry, BlindChecks.LoggedRows],
            Place.RaftLog => [BlindChecks.LoggedRows, BlindChecks.KeyEntries],
            _ => [BlindChecks.SnapshotRows],
        };
        foreach (var check in checks)
            notes.SwitchOff(check, format);
    }
}
