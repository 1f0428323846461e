using System.Collections.Immutable;
using System.IO.Compression;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>A comparison that is read from its files, without a node.</summary>
/// <param name="Stored">The content of <c>twins.json</c>; null if there is none.</param>
/// <param name="Lives">The lives, decided again; null if their log was not kept, as after a merge.</param>
internal sealed record StoredComparison(string Place, TwinReport? Stored, TwinReport? Lives, ApprovedChanges? Approved)
{
    public static bool IsLog(string path) => File.Exists(path) && path.EndsWith(".jsonl.gz", StringComparison.Ordinal);

    /// <param name="path">A log of lives, or the folder of a comparison.</param>
    /// <param name="bugs">The known issues for the lives; null for the stored ones.</param>
    /// <param name="approved">The approvals; null for the stored ones.</param>
    public static StoredComparison Read(string path, LifeBugs? bugs, ApprovedChanges? approved)
    {
        var log = IsLog(path) ? path : Path.Combine(path, LifeLog.FileName);
        var lives = File.Exists(log) ? LifeLog.Judge(log, bugs, approved) : null;
        try
        {
            return new(path, IsLog(path) ? null : TwinReport.Read(path), lives, approved);
        }
        catch (StoreException) when (lives is not null)
        {
            // The lives may still prove a failure.
            return new(path, Stored: null, lives, approved);
        }
    }

    /// <summary>Lists the comparisons of two builds at or below a path, also in a CI job's archives.</summary>
    /// <param name="scratch">The folder into which archives are unpacked.</param>
    /// <exception cref="BadInputException">An archive is damaged.</exception>
    public static async Task<List<string>> FindAsync(string path, TemporaryFolder scratch, CancellationToken stop)
    {
        if (IsLog(path))
            return [path];
        var found = ShardSearch.Files(path, TwinReport.FileName).Concat(ShardSearch.Files(path, LifeLog.FileName))
            .Select(file => Path.GetDirectoryName(file)!).Distinct(StringComparer.Ordinal).ToList();

        // An artifact is a zip file or a folder, with the store as a tarball in it. Runs have their disks further down.
        var shallow = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = 1,
            AttributesToSkip = FileAttributes.ReparsePoint,
        };
        var files = found is not [] ? [] : Directory.Exists(path) ? Directory.GetFiles(path, "*", shallow) : [path];
        foreach (var file in files.Order(StringComparer.Ordinal))
        {
            if (await UnpackAsync(file, scratch, stop) is { } folder)
                found.AddRange(await FindAsync(folder, scratch, stop));
        }

        return found;
    }

    /// <summary>Joins the lives with the stored differences of answers, which cannot be decided again.</summary>
    public TwinReport Decide()
    {
        var report = (Lives, Stored) switch
        {
            (null, _) => Stored!,
            _ when IsLog(Place) => Lives with { Folder = Path.GetDirectoryName(Place) },
            (_, null) => Lives with { Doubts = Lives.Doubts.Add($"{TwinReport.FileName} is missing or damaged") },
            _ => Join(Lives, Stored),
        };
        report = report with { Folder = report.Folder ?? Place };
        return (Approved?.ApplyTo(report) ?? report) with { Source = Place };
    }

    /// <summary>
    /// Decides the output of <c>twins</c> or a log of lives, with what the journal beside it has seen.
    /// </summary>
    public TwinReport DecideAlone()
    {
        var report = Decide();
        return OpenSightings.Find(JournalFiles.Read(report.Folder!, FaultCatalogue.All)).Clause is { } open
            ? report with { Doubts = report.Doubts.Add(open), HasOpenHarm = true }
            : report;
    }

    /// <summary>Replaces what a report says about its lives. A log that is cut short takes nothing back.</summary>
    private static TwinReport Join(TwinReport lives, TwinReport stored)
    {
        var isWhole = !lives.Doubts.Contains(LifeLog.Interrupted, StringComparer.Ordinal);
        var kept = stored.Differences.Where(one =>
            !one.IsOfLife || (!isWhole && !lives.Differences.Any(again => again.Cause == one.Cause)));
        var old = stored.Differences.Where(one => one.IsOld).Select(one => one.Cause).ToList();
        var doubts = Renew(stored.Doubts, lives.Doubts);
        return stored with
        {
            Protocols = [.. stored.Protocols.UnionBy(lives.Protocols, one => one.Name, StringComparer.Ordinal)],
            Differences = [.. lives.Differences.Select(one => one with { IsOld = old.Contains(one.Cause) }), .. kept],
            Doubts = doubts,
            HasUnconfirmed = lives.HasUnconfirmed || (stored.HasUnconfirmed && doubts.Length > lives.Doubts.Length),
            HasOpenHarm = lives.HasOpenHarm || (stored.HasOpenHarm && doubts.Length > lives.Doubts.Length),
            NotCompared = Renew(stored.NotCompared, lives.NotCompared),
            Notes = Renew(stored.Notes, lives.Notes),
            ExpiredExamples = [.. lives.ExpiredExamples.Union(stored.ExpiredExamples, StringComparer.Ordinal)],
        };

        ImmutableArray<string> Renew(ImmutableArray<string> before, ImmutableArray<string> now) =>
        [
            .. now.Union(
                before.Where(line => !isWhole || !line.StartsWith(LifeChange.Label(""), StringComparison.Ordinal)),
                StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns null if the file is no archive.</summary>
    private static async Task<string?> UnpackAsync(string file, TemporaryFolder scratch, CancellationToken stop)
    {
        var endings = Path.GetFileName(file).Split('.');
        if (!File.Exists(file) || endings is not ([_, .., "zip" or "tar" or "tgz"] or [_, .., "tar", _]))
            return null;
        var folder = Directory.CreateDirectory(Path.Combine(scratch.Path, Path.GetRandomFileName()));
        try
        {
            if (endings[^1] == "zip")
                await ZipFile.ExtractToDirectoryAsync(file, folder.FullName, stop);
            else if (await new ExternalTool("tar", folder.FullName, "install it, or unpack the artifact yourself")
                .RunAsync(["-xof", file], _ => { }, stop) is { } error)
                throw new InvalidDataException(error.Split('\n')[0]);
            return folder.FullName;
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            var isFull = new DriveInfo(scratch.Path).AvailableFreeSpace < new FileInfo(file).Length + (1 << 20);
            var remedy = isFull ? $"free some space in {Path.GetTempPath()}, or set TMPDIR" : "download it again";
            throw new BadInputException($"{file} cannot be unpacked ({error.Message}): {remedy}.", error);
        }
    }
}
