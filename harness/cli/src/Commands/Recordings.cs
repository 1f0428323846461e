using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>Checks many stored runs, packed or not, and changes none of them.</summary>
internal sealed class Recordings(
    ImmutableArray<Fault> faults, Func<RunFolder, KnownIssueChoice> known, TextWriter output)
{
    private readonly List<Verdict> _verdicts = [];

    /// <summary>Whether to list known causes too, and why requests failed.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>
    /// Lists the archives and run folders at or below a path. Empty if the path is itself a run folder.
    /// </summary>
    public static List<string> Find(string path) => IsRun(path) ? [] : [.. Walk(path)];

    /// <summary>Returns the exit code of the worst run.</summary>
    /// <exception cref="BadInputException">None of the archives holds a run.</exception>
    public async Task<int> JudgeAsync(string root, List<string> paths, CancellationToken cancellationToken)
    {
        foreach (var path in paths)
        {
            var name = path == root ? Path.GetFileName(path) : Path.GetRelativePath(root, path);
            await using var progress = Heartbeat.Start($"judging {PrintableText.Of(name)}", Console.Error);
            if (IsRun(path))
                Judge(name, path, cancellationToken);
            else
                await JudgeArchiveAsync(name, path, cancellationToken);
        }

        if (_verdicts.Count == 0)
            throw new BadInputException(
                $"{root} holds no run: there is no plan.json. Name a run, or a folder of runs.");
        var counts =
            _verdicts.Order().CountBy(VerdictName.Of, StringComparer.Ordinal).Select(one => $"{one.Value} {one.Key}");
        output.WriteLine(
            $"{VerdictName.Of(_verdicts.Max()).ToUpperInvariant()}: {string.Join(", ", counts)}");
        return ExitCode.Of(_verdicts.Max());
    }

    private static bool IsRun(string path) => File.Exists(new RunFolder(path).Plan);

    private static IEnumerable<string> Walk(string path)
    {
        if (IsRun(path)
            || (File.Exists(path) && Path.GetFileName(path).Split('.') is [_, .., "tar" or "tgz"] or [_, .., "tar", _]))
            return [path];

        // A run that has lost its plan is not a folder of recordings, although its captures may be archives.
        if (!Directory.Exists(path) || File.Exists(new RunFolder(path).Timeline))
            return [];
        var withoutLinks =
            new EnumerationOptions { AttributesToSkip = FileAttributes.ReparsePoint | FileAttributes.Hidden };
        return Directory.EnumerateFileSystemEntries(path, "*", withoutLinks).Order(StringComparer.Ordinal)
            .SelectMany(Walk);
    }

    private async Task JudgeArchiveAsync(string name, string path, CancellationToken cancellationToken)
    {
        using var folder = TemporaryFolder.Create("recording");
        var tar = new ExternalTool("tar", folder.Path, "install it, or unpack the runs yourself");
        if (await tar.RunAsync(["-xof", path], _ => { }, cancellationToken) is { } error)
        {
            Report(Verdict.Unknown, name, $"it cannot be unpacked: {error.Split('\n')[0]}");
            return;
        }

        var runs = Walk(folder.Path).Where(IsRun).ToList();
        foreach (var run in runs)
            Judge(runs.Count == 1 ? name : $"{name}/{Path.GetRelativePath(folder.Path, run)}", run, cancellationToken);
    }

    private void Judge(string name, string path, CancellationToken cancellationToken)
    {
        var issues = known(new RunFolder(path));
        try
        {
            var run = issues.ApplyTo(StoredRun.Load(path, faults));
            using var workload = WorkloadCatalogue.Create(run.Plan, TimeProvider.System);
            var verdict = run.IsPruned
                ? issues.Narrow(StoredVerdict.Read(run.Folder, name))
                : RunJudge.Evaluate(run, workload, cancellationToken);
            var outcome = issues.Policy.Decide(verdict);
            Report(outcome.Verdict, run.IsPruned
                ? $"{name} (as stored; its disks were removed)" : name, Describe(verdict, outcome));
        }
        catch (Exception exception) when (exception is MalformedInputException or PlanException or StoreException)
        {
            Report(Verdict.Unknown, name, $"it cannot be read: {exception.Message}");
        }
    }

    private IEnumerable<string> Describe(RunVerdict verdict, RunOutcome outcome) => outcome.NewCauses
        .Select(cause => $"new: {cause.Signature}{(cause.First.Diagnosis is { } step ? $" ({step})" : "")}")
        .Concat(outcome.Undecided.SelectMany(
            check => check.Findings, (check, doubt) => $"unknown: {check.Checker}: {doubt.Kind}"))
        .Concat(outcome.KnownCauses.Where(_ => IsVerbose || outcome.Reason == OutcomeReason.KnownNotAccepted)
            .Select(cause => $"known: {cause.Known!.Split(' ')[0]}: {cause.Signature}"))
        .Concat(verdict.NotTested.Where(item => item.Reason == UntestedReason.UnknownFormat).GroupBy(
            item => item.Reason,
            (_, off) => $"not tested, for an unknown format: {string.Join(", ", off.Select(item => item.Name))}"))
        .Concat(SuggestedLines.Of(verdict.Results).Select(line => $"to add to --formats: {line},"))
        .Concat(verdict.Requests.Where(row => IsVerbose && row.Failed > 0).GroupBy(
            row => row.Reason, (reason, rows) =>
                $"requests failed: {reason}: {rows.Sum(row => row.Failed)}", StringComparer.Ordinal))
        .Distinct(StringComparer.Ordinal)
        .Order(StringComparer.Ordinal);

    private void Report(Verdict verdict, string name, params IEnumerable<string> details)
    {
        _verdicts.Add(verdict);
        foreach (var line in details.Select(detail => $"  {detail}").Prepend($"{name}: {VerdictName.Of(verdict)}"))
            output.WriteLine(PrintableText.Of(line));
    }
}
