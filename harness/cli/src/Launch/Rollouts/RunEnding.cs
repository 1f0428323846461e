using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Archives;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Checks, archives and compacts a finished run, then prints its verdict.</summary>
internal sealed class RunEnding(RunFolder folder, ImmutableArray<Fault> faults, KnownIssueChoice known, TextWriter output)
{
    private IReadOnlyList<string> _lastLines = [];

    /// <summary>The archive to upload the run to; null for the store's own.</summary>
    public IArchive? Archive { get; init; }

    public bool IsVerbose { get; init; }

    public RunPurpose Purpose { get; init; } = RunPurpose.Single;

    /// <summary>The external programs that the user allowed this run to execute. A replay needs them too.</summary>
    public ImmutableArray<string> Programs { get; init; } = [];

    /// <summary>If set, only this ends the checks. The other tokens then end only trials and the upload.</summary>
    public CancellationToken? CheckUntil { get; init; }

    /// <summary>Stores with the run what its build has shown so far. Without a node, the stored results stay.</summary>
    public async Task SaveConfirmationsAsync(CancellationToken cancellationToken)
    {
        if (known.Trials is { } trials)
            new RunLists(folder).Write(await trials.ReadAsync(cancellationToken));
    }

    /// <summary>Checks and archives the run.</summary>
    public async Task<RunVerdict> JudgeAsync(CancellationToken cancellationToken)
    {
        var clock = new RunClock(TimeProvider.System);
        await SaveConfirmationsAsync(CheckUntil ?? cancellationToken);
        var stored = known.ApplyTo(Load());
        var subject = known.RecordIn(stored.Subject) with { CarriesLists = known.IsCarried, Programs = Programs };
        stored = stored with { Subject = subject };
        if (stored.IsPruned)
            return ReadKeptVerdict(stored.Tested);
        var previous = PreviousResult.Read(folder);
        output.WriteLine("judging");
        var verdict = await JudgeWithTrialsAsync(stored, cancellationToken);
        stored = stored with { Confirmations = Confirmations.Read(folder.Confirmations) };
        new RunLists(folder).WriteLater(known);
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"judged in {clock.Elapsed.TotalSeconds:0.0} s"));
        if (IsVerbose)
            output.Write($"\n{PrintableText.OfLines(await File.ReadAllTextAsync(folder.Summary, cancellationToken))}");

        var digest = RunDigest.Format(stored, verdict, known.Of(verdict));
        var change = previous?.KeepIfChanged(StoredOutcome.Decide(stored, verdict).Verdict) ?? [];
        _lastLines = ["", .. digest.SkipLast(1), .. change, digest[^1]];

        // A run without output is part of a campaign or a search, which reports for it.
        if (Purpose.IsShown)
            await JobSummary.AppendAsync(RunMarkdown.Format(stored, verdict), output);
        if (Purpose.IsKept && !(CheckUntil is not null && cancellationToken.IsCancellationRequested))
            await ArchiveUpload.SendAsync(Archive, stored, verdict, output, cancellationToken);
        return verdict;
    }

    /// <summary>Compacts the run's disks. A failure loses no data and does not affect the verdict.</summary>
    public async Task CompactAsync(bool hasPassed, CancellationToken cancellationToken)
    {
        var target = hasPassed ? RunCompaction.PassedTargetBytes : RunCompaction.TargetBytes;
        try
        {
            await Task.Run(() => RunCompaction.Compact(folder, target, cancellationToken), CancellationToken.None);
            output.WriteLine($"stored {FolderSize.Format(FolderSize.Measure(folder.Root))}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or StoreException or OperationCanceledException)
        {
            output.WriteLine(TextLayout.Clip($"not compacted (the compact command does it later): {e.Message}"));
        }
    }

    public void Print()
    {
        foreach (var line in _lastLines)
            output.WriteLine(line);
    }

    private async Task<RunVerdict> JudgeWithTrialsAsync(StoredRun run, CancellationToken stop)
    {
        await using var progress = Purpose.IsShown ? Heartbeat.Start("judging", Console.Error) : null;
        using var workload = WorkloadCatalogue.Create(run.Plan, TimeProvider.System);
        var (end, untried) = (CheckUntil ?? stop, new List<string>());

        // The check waits for a trial on its own thread, since a second check would take as long as the first.
        run = run with { Confirm = known.Trials is null ? null : bug => ConfirmAsync(bug).GetAwaiter().GetResult() };
        var verdict = await Task.Run(() => RunJudge.Judge(run, workload, end), CancellationToken.None);
        foreach (var issue in known.Issues.Where(issue => issue.IsReproducedBy(run.Plan.Scenario?.Name)
            && verdict.Causes.Any(cause => IssueReference.Names(cause.Known, issue))))
            await (known.Trials?.AddSightingAsync(issue, run.Subject, end) ?? Task.CompletedTask);
        return verdict;

        async Task<Confirmations> ConfirmAsync(KnownIssue bug)
        {
            Confirmations results;
            try
            {
                results = await known.Trials!.ConfirmAsync(bug, queue: null, stop);
            }
            catch (OperationCanceledException) when (!end.IsCancellationRequested)
            {
                // Without time for its trial, the entry can neither be believed nor be refused.
                untried.Add(bug.Id);
                ActiveTrial.Current.See(bug.Id, $"a finding resembles {bug.Id}", run.Subject.IsBase, folder.Root);
                results = await known.Trials!.ReadAsync(end);
            }

            new RunLists(folder).Write(results);
            return new(results.Standings.RemoveRange(untried));
        }
    }

    /// <summary>
    /// Returns the stored verdict of a run whose disks were removed, since a recheck could only give unknown.
    /// </summary>
    private RunVerdict ReadKeptVerdict(Provenance tested)
    {
        using var stream = File.OpenRead(folder.Verdict);
        var stored = VerdictFile.Read(stream, folder.Verdict);
        var verdict = known.Narrow(stored);
        var reason = known.Of(verdict) == known.Of(stored)
            ? "the run keeps its stored verdict"
            : "its stored verdict rests on an issue that is no longer listed";
        _lastLines =
        [
            "The disks of this run were removed after it was checked, so it cannot be checked again.",
            .. stored.Causes.Where((cause, at) => cause.Known != verdict.Causes[at].Known).Select(cause =>
                PrintableText.Of($"No longer known: {IssueReference.Parse(cause.Known!).Id}: {cause.What}")),
            $"Replay: {ReplayCommand.Rollout(folder.Plan, folder.ReadSubject())}",
            PrintableText.Of($"Tested: {tested.Build}"),
            VerdictLine.Format(VerdictName.Of(known.Of(verdict)).ToUpperInvariant(), [reason], tested.Mark),
        ];
        return verdict;
    }

    private StoredRun Load()
    {
        try
        {
            var stored = StoredRun.Load(folder.Root, faults);
            return stored.Kek.Length == KeyWrap.KeySize
                ? stored
                : throw new BadInputException(
                    $"{folder.Kek} is not the KEK of {KeyWrap.KeySize} bytes that the run used, so encrypted data cannot be checked: "
                    + "put it back, or name another run.");
        }
        catch (MalformedInputException e)
        {
            throw new BadInputException($"{e.Message}: restore the file as the run wrote it, or name another run.", e);
        }
    }
}
