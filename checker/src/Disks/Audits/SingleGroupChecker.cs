using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// Guards a checker that takes all logs and stores of a disk for those of one Raft group. With several groups it would
/// compare indexes that have nothing to do with each other, so the answer is unknown.
/// </summary>
internal sealed class SingleGroupChecker(IChecker checker) : IChecker
{
    public string Name => checker.Name;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        if (run.Disks.FirstOrDefault(HasSeveralGroups) is not { } image)
            return checker.Check(run, cancellationToken);
        var notes = new AuditNotes(Name);
        var message = $"the disk of {image.Node} holds several Raft groups, and the check '{Name}' supports only one";
        notes.Doubt(new Finding("several-groups", message) { Node = image.Node, Capture = image.Label });
        return notes.Result();
    }

    /// <summary>Each group has a folder <c>group-N</c> with a log of its own.</summary>
    private static bool HasSeveralGroups(DiskImage image)
    {
        var folders = new WalLog(image).Files
            .Select(file => file.Path[..file.Path.LastIndexOf("wal/", StringComparison.Ordinal)])
            .Distinct()
            .ToList();
        return folders.Count > 1
            && folders.Exists(folder =>
                Path.GetFileName(folder.TrimEnd('/')).StartsWith("group-", StringComparison.Ordinal));
    }
}
