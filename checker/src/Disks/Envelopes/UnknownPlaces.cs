using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Names the checks that are off where the format is unknown. Without reading a row, it still finds out whether every
/// store holds the clients' last values, in envelopes.
/// </summary>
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

    public static void Check(
        RunRecord run, WrittenValues written, AuditNotes notes, CancellationToken cancellationToken)
    {
        foreach (var file in run.Disks.SelectMany(image => image.Files))
            Name(file, notes);
        if (RowSources.AreUnknown(run.Disks, Place.Store))
            RequireLastValues(run, written, notes, cancellationToken);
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

    /// <summary>
    /// Requires each value that was read after the run's last write, since nothing can have collected it. If no store
    /// has it, the format may be hiding it.
    /// </summary>
    private static void RequireLastValues(
        RunRecord run, WrittenValues written, AuditNotes notes, CancellationToken cancellationToken)
    {
        var (lastWrite, cutover) = (written.All.Max(value => value.Invoked), run.PhasesReached.IndexOf(Phase.Phase1));
        var due = written.ObservedKeys.Select(key => written.Of(key).MaxBy(seen => seen.Begin))
            .Where(last => last.IsRead && last.Begin > lastWrite).Select(last => last.Value)
            .Where(value => cutover >= 0 && run.PhasesReached.IndexOf(value.Phase) >= cutover)
            .Where(value => !CarvedFile.SearchOf(run).Find(value.Bytes.Span, []).IsEmpty);
        var carved = CarvedFile.In(run, cancellationToken);
        var stores = run.Disks.Where(NodeDuties.Of(run).IsSettled)
            .Select(image => (image, Values: Find(image))).ToList();
        foreach (var value in due)
        {
            notes.Count("last-values");
            var holders = stores.ToLookup(store => store.Values.Contains(RowDigest.Of(value.Bytes.Span)));
            foreach (var (image, _) in holders[false])
            {
                var message = $"the store of {image.Node} has no envelope with the last value of {value.Key}";
                var finding = new Finding(EvidenceKinds.ControlDark, $"positive control not found: {message}")
                {
                    Node = image.Node,
                    Capture = image.Label,
                    Key = value.Key,
                    Operations = WrittenValues.OperationsOf(value),
                };
                if (holders.Contains(true))
                    notes.Violation(finding with { Kind = ReplicaKinds.LostValue, Message = $"lost value: {message}" });
                else
                    notes.Doubt(finding);
            }
        }

        HashSet<UInt128> Find(DiskImage image) =>
        [
            .. from file in carved
               where ReferenceEquals(file.Image, image)
                   && image.Files.Any(one => one.Path == file.Path && Places.Of(one.KnownPath) == Place.Store)
               from envelope in file.Envelopes
               from value in envelope.Values
               select RowDigest.Of(value.Canary.Value.Span),
        ];
    }
}
