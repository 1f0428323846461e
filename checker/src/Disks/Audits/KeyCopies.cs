using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Leftovers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>Searches files for wrapped keys, in every encoding in which cleartext is searched for.</summary>
internal static class KeyCopies
{
    private const int MaximumSidecarBytes = 1 << 20;

    /// <summary>
    /// Checks whether a file may hold a key that was given up. Key changes are replicated, so the log, the store and
    /// snapshots keep them until they are compacted. A memory dump is as old as its process.
    /// </summary>
    public static bool AreAllowedIn(string path) =>
        Places.Of(path) is Place.RaftLog or Place.Store or Place.Snapshots or Place.Dump
        || TemporaryPath.Find(path) is { Kind: not TemporaryPath.Sidecar };

    /// <summary>Lists the keys in the files that are sidecars or plain copies of one.</summary>
    public static IEnumerable<WrappedKey> ListInSidecars(DiskImage image) => image.Files
        .Where(file => Places.Of(file.KnownPath) is Place.Sidecar or Place.Other && file.Length < MaximumSidecarBytes)
        .SelectMany(file => WrappedKey.In(SidecarReader.Read(file, out _)));

    /// <summary>Returns each file that holds any of the wraps, with the ids of their keys.</summary>
    public static List<(string File, List<uint> Keys)> Find(DiskImage image, IReadOnlyCollection<WrappedKey> wraps)
    {
        if (wraps.Count == 0 || image.Files.IsEmpty)
            return [];

        // Label the keys as canaries of the last phase, which no file may hold, so that every match counts.
        var scan = new CanaryScan(new RunRecord
        {
            History = new History([]),
            PhasesReached = [Phase.Phase1, Phase.Phase2],
            Canaries = [.. wraps.Select(key => new Canary(Phase.Phase2, $"{key.Id}", key.Wrapped, Acked: true))],
            ListsAllFindings = true,
        });
        scan.Run([image], CancellationToken.None);
        return
        [
            .. from file in scan.Tally.Leaks.OrderBy(file => file.Path, StringComparer.Ordinal)
               let keys = file.First.Where(sighting => sighting.Part is null)
                   .Select(sighting => uint.Parse(sighting.Marker.Canary!.Key, CultureInfo.InvariantCulture))
                   .Distinct().Order().ToList()
               where keys.Count > 0
               select (file.Path, keys),
        ];
    }
}
