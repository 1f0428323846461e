using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.States;

/// <summary>Finds the complete store states in a disk image: its snapshots and its live store.</summary>
internal static class ReplicaStates
{
    public static IReadOnlyList<ReplicaState> Of(DiskImage image, AuditNotes notes)
    {
        var states = new List<ReplicaState>();
        DiskWalk.Rows(image, notes, source =>
        {
            if (source.IsWhole && StateOf(source, notes) is { } state)
                states.Add(state);
        });
        if (PebbleState.Of(image, notes) is { } rows && new RowSurvey(rows).Meta is { AppliedIndex: { } applied } meta)
            states.Add(new ReplicaState(
                image.Node, image.Label, DataPaths.Store, meta, applied, IsSnapshot: false, () => rows));
        return states;
    }

    private static ReplicaState? StateOf(RowSource source, AuditNotes notes)
    {
        var meta = source.Survey().Meta;
        if ((source.Index ?? meta.AppliedIndex) is not { } index || source.Damage.Any())
            return null;
        if (source.Survey().IsInOrder)
            return new ReplicaState(source.Image.Node, source.Image.Label, source.File.Path, meta, index, source.Index is not null, source.Read);
        notes.Doubt(new Finding(EvidenceKinds.RowsOutOfOrder,
            $"the rows in {source.File.Path} of {source.Image.Node} are not in key order, so they were not compared")
        {
            Node = source.Image.Node,
            Capture = source.Image.Label,
            File = source.File.Path,
        });
        return null;
    }
}
