using System.Runtime.ExceptionServices;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// Shrinks a finished run's disks only as far as needed: trims trailing zeros, then compresses node folders and mid-run
/// captures, then large files of the final captures, then the rest.
/// </summary>
internal static class RunCompaction
{
    /// <summary>The target size of a run. Files are compressed only if trimming zeros does not reach it.</summary>
    public const long TargetBytes = 50_000_000;

    /// <summary>The target size of a passing run, whose disks are rarely inspected.</summary>
    internal const long PassedTargetBytes = 10_000_000;

    /// <summary>
    /// Files of at least this many bytes are the first in a final disk capture to be compressed. The reference node's
    /// SQLite WAL gets this large; Raft logs and snapshots rarely do.
    /// </summary>
    private const long LargeFile = 8_000_000;

    /// <summary>The size below which files, such as sidecars, are never compressed.</summary>
    private const long SmallFile = 64 << 10;

    private const string DraftFolder = ".compacting";

    /// <exception cref="StoreException">The run is in use.</exception>
    /// <exception cref="IOException">A file cannot be read or written. Nothing is lost.</exception>
    public static void Compact(RunFolder run, CancellationToken stop) => Compact(run, TargetBytes, stop);

    /// <exception cref="StoreException">The run is in use.</exception>
    /// <exception cref="IOException">A file cannot be read or written. Nothing is lost.</exception>
    public static void Restore(RunFolder run, CancellationToken stop) => Change(run, (disks, drafts) =>
        ForEach(disks, disk => DiskCompactor.Restore(disk, drafts, stop)));

    internal static void Compact(RunFolder run, long targetBytes, CancellationToken stop) => Change(run, (disks, drafts) =>
    {
        ForEach(disks, disk => DiskCompactor.Restore(disk, drafts, stop));
        var final = disks.FindAll(disk => Path.GetDirectoryName(disk) == Path.Combine(run.Captures, CaptureLabel.Final));
        CompactAll([.. disks.Except(final)], FitsTrimmed(disks) ? null : SmallFile);
        CompactAll(final, FitsTrimmed(final) ? null : LargeFile);
        if (FolderSize.Measure(run.Root) > targetBytes)
            CompactAll(final, SmallFile);

        bool FitsTrimmed(List<string> uncompacted) => targetBytes
            >= FolderSize.Measure(run.Root) - uncompacted.Sum(disk => FolderSize.Measure(disk) - DiskCompactor.MeasureTrimmed(disk));

        void CompactAll(List<string> group, long? compressFrom) =>
            ForEach(group, disk => DiskCompactor.Compact(disk, compressFrom, drafts, stop));
    });

    private static void Change(RunFolder run, Action<List<string>, string> change)
    {
        using var held = RunLock.TryExclusive(run)
            ?? throw new StoreException($"{run.Root} is in use by another process: try again when that has finished.");
        if (RunActivity.Find(run, DateTimeOffset.UtcNow) is { } reason)
            throw new StoreException($"{run.Root} is left as it is: {reason}.");

        var drafts = new DirectoryInfo(Path.Combine(run.Root, DraftFolder));
        if (drafts.Exists)
            drafts.Delete(recursive: true);
        drafts.Create();
        try
        {
            change([.. Folders(run.Nodes), .. Folders(run.Captures).SelectMany(Folders)], drafts.FullName);
        }
        finally
        {
            drafts.Delete(recursive: true);
        }
    }

    private static IEnumerable<string> Folders(string folder) =>
        new DirectoryInfo(folder) is { Exists: true, LinkTarget: null }
            ? Directory.GetDirectories(folder).Where(inner => new DirectoryInfo(inner).LinkTarget is null)
            : [];

    private static void ForEach(List<string> disks, Action<string> change)
    {
        try
        {
            Parallel.ForEach(disks, new ParallelOptions { MaxDegreeOfParallelism = Math.Min(4, Environment.ProcessorCount) }, change);
        }
        catch (AggregateException e)
        {
            ExceptionDispatchInfo.Throw(e.InnerExceptions[0]);
        }
    }
}
