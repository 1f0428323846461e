using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>Compares stores whose rows cannot be read, by the clients' values in their envelopes.</summary>
/// <remarks>
/// The retention mark is unknown too. So a value is due only if it was read after the run's last write, or if the store
/// still has an older value of its key, which a collection would have taken first.
/// </remarks>
internal static class SealedValues
{
    public static void Check(RunRecord run, WrittenValues written, AuditNotes notes, CancellationToken token)
    {
        var (lastWrite, cutover) = (written.All.Max(value => value.Invoked), run.PhasesReached.IndexOf(Phase.Phase1));
        var carved = CarvedFile.In(run, token);
        var stores = run.Disks.Where(NodeDuties.Of(run).IsSettled)
            .Select(image => (Image: image, Values: ListValues(image, carved, written))).ToList();
        var anywhere = stores.SelectMany(store => store.Values).ToHashSet();
        foreach (var (image, held) in stores.Where(_ => cutover >= 0))
        {
            notes.Count("sealed-values", held.Count);
            var horizon = held.Max(value => value.Invoked);
            foreach (var key in written.ObservedKeys)
            {
                var oldest = written.ValuesOf(key).Where(held.Contains).Min(value => value.Settled);
                var last = written.Of(key).MaxBy(seen => seen.Begin);
                foreach (var value in written.Of(key).Select(seen => seen.Value).Distinct().Where(IsMissing))
                {
                    if (anywhere.Contains(value) && value.Settled < horizon
                        && (oldest < value.Invoked || IsFinal(last, value)))
                        notes.Violation(Describe(ReplicaKinds.LostValue, "lost value", image, value));
                    else if (!anywhere.Contains(value) && IsFinal(last, value))
                        notes.Doubt(Describe(EvidenceKinds.ControlDark, "positive control not found", image, value));
                }
            }

            bool IsMissing(WrittenValue value) => !held.Contains(value)
                && run.PhasesReached.IndexOf(value.Phase) >= cutover
                && CarvedFile.SearchOf(run).Find(value.Bytes.Span, []).Any(found => found.Canary.Key == value.Key);
        }

        bool IsFinal(Observation last, WrittenValue value) =>
            last.IsRead && last.Begin > lastWrite && ReferenceEquals(last.Value, value);
    }

    private static HashSet<WrittenValue> ListValues(DiskImage image, List<CarvedFile> carved, WrittenValues written)
    {
        var paths = image.Files.Where(file => Places.Of(file.KnownPath) == Place.Store).Select(file => file.Path)
            .ToHashSet(StringComparer.Ordinal);
        var values = carved.Where(file => ReferenceEquals(file.Image, image) && paths.Contains(file.Path))
            .SelectMany(file => file.Envelopes).SelectMany(envelope => envelope.Values)
            .Select(found => written.Find(found.Canary.Key, found.Canary.Value.Span)).OfType<WrittenValue>();
        return [.. values];
    }

    private static Finding Describe(string kind, string title, DiskImage image, WrittenValue value) =>
        new(kind, $"{title}: no envelope in the store of {image.Node} has an acknowledged value of {value.Key}")
        {
            Node = image.Node,
            Capture = image.Label,
            Key = value.Key,
            Operations = WrittenValues.OperationsOf(value),
        };
}
