using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>The number of distinct values found in cleartext on any disk, by rollout phase and disk location.</summary>
internal static class ValueTable
{
    /// <summary>The disk locations and their column headings.</summary>
    public static readonly ImmutableArray<(Place Place, string Name)> Columns =
    [
        (Place.RaftLog, $"{DataPaths.Wal}/"), (Place.Store, $"{DataPaths.Store}/"),
        (Place.Snapshots, $"{DataPaths.Snapshots}/"), (Place.Sidecar, "sidecar"), (Place.NodeLog, "log"),
        (Place.Dump, "dumps"), (Place.FileName, "file names"),
        (Place.Other, "other files"),
    ];

    /// <summary>One row for each phase that was reached.</summary>
    public static IEnumerable<(string Phase, int Written, ImmutableArray<long> Found)> Rows(AuditReport report) => report.Run.PhasesReached.Select(phase =>
    (
        phase,
        report.Run.Canaries.Count(canary => canary.Phase == phase),
        Columns.Select(column => report.GetCounter("canary-scan", CanaryScanChecker.FoundName(phase, column.Place))).ToImmutableArray()));
}
