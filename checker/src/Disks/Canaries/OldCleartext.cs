using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Tells leftovers from leaks among the old cleartext that outlasts a rewrite. It is left over if it lies in a log,
/// store or snapshot whose <see cref="LiveData"/> is all encrypted.
/// </summary>
internal sealed class OldCleartext
{
    private static readonly ImmutableDictionary<Place, string> Remedies = new Dictionary<Place, string>
    {
        [Place.RaftLog] = "purging the log's old segments",
        [Place.Store] = "compacting the store",
        [Place.Snapshots] = "deleting the older snapshots",
    }.ToImmutableDictionary();

    private readonly HashSet<(string Node, string Label, Place Place)> _live = [];

    public OldCleartext(RunRecord run, RewrittenCaptures rewritten)
    {
        if (!run.Disks.Any(rewritten.Contains))
            return;
        foreach (var image in new RaftGroups(run).All.SelectMany(group => group.Run.Disks).Where(rewritten.Contains))
        {
            var live = LiveData.Of(image);
            var cutover = SidecarFile.Of(image) is { } file ? SidecarReader.Read(file, out _)?.RaftCutover : null;
            if (!(cutover > 0 && cutover <= live.Snapshot?.Index))
                _live.Add((image.QualifiedNode, image.Label, Place.RaftLog));
            if (live.Store is null || HasCleartext(live.Store))
                _live.Add((image.QualifiedNode, image.Label, Place.Store));
            if (live.Snapshot is null || HasCleartext(live.Snapshot))
                _live.Add((image.QualifiedNode, image.Label, Place.Snapshots));
        }

        static bool HasCleartext(ReplicaState state) => LiveData.ListValues(state).Any(row => !row.Header.IsSealed);
    }

    /// <summary>Creates one finding for each node, which names its files and what would remove them.</summary>
    public static IEnumerable<Finding> Describe(IReadOnlyCollection<FileLeaks> leftovers, RunRecord run) =>
        from file in LastingLeaks.Deduplicate(leftovers, run.Disks)
        orderby run.Disks.IndexOf(file.Image) descending
        group file by file.Image.QualifiedNode into node
        let last = node.Where(file => file.Image == node.First().Image)
            .OrderBy(file => file.Path, StringComparer.Ordinal).ToList()
        let places = last.GroupBy(
            file => Places.Of(file.Image.Files.FirstOrDefault(one => one.Path == file.Path)?.KnownPath ?? file.Path),
            (place, files) =>
            $"{Remedies[place]} would remove "
            + string.Join(" and ", files.Select(file => $"{file.Count} values in {file.Path}")))
        orderby node.Key
        select new Finding(
            ExposureKinds.LeftBehind,
            $"{node.Key} still has old values in cleartext that no restart or read needs: {string.Join("; ", places)}")
        {
            Node = last[0].Image.Node,
            Capture = last[0].Image.Label,
            File = last[0].Path,
        };

    public bool IsLeftOver(DiskImage image, Place place) =>
        Remedies.ContainsKey(place) && !_live.Contains((image.QualifiedNode, image.Label, place));
}
