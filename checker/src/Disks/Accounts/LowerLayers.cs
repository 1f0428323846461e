using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Accounts;

/// <summary>The control of the first two layers for a file that the third cannot read: they must see into it.</summary>
internal sealed class LowerLayers(RunRecord run, AuditNotes notes, CancellationToken cancellationToken)
{
    /// <summary>Whether only the nodes wrote to the disks.</summary>
    public bool IsRun => run.History.Count > 0;

    private List<CarvedFile> Carved => field ??= CarvedFile.In(run, cancellationToken);

    private CanaryScan Scan => field ??= new CanaryScan(run);

    /// <summary>Doubts a file that is large enough to hide values, unless it shows an envelope or a value.</summary>
    public void RequireOpened(DiskImage image, DiskFile file, bool isLarge)
    {
        notes.Count("unknown-files");
        if (!isLarge || HasEnvelope(image, file) || HasValue(image, file))
            return;
        var message = $"{file.Path} of {image.Node} has {file.Length} bytes in an unknown format, and neither an "
            + "envelope nor a value was found in them, so they may hide one";
        notes.Doubt(new Finding(EvidenceKinds.BytesUnexplained, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = file.Path,
            Offset = 0,
        });
    }

    private bool HasEnvelope(DiskImage image, DiskFile file) => Carved.Exists(one =>
        ReferenceEquals(one.Image, image) && one.Path == file.Path && one.Envelopes.Any(found => found.IsOpened));

    private bool HasValue(DiskImage image, DiskFile file)
    {
        var alone = image with { Files = [file], Beside = [] };
        Scan.Run([alone], cancellationToken);
        return run.PhasesReached.Any(phase => Scan.Tally.Count(alone, phase) > 0);
    }
}
