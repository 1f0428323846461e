using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Archives;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>One run from its plan to its exit code.</summary>
internal static class RolloutRun
{
    public static async Task<int> RunAsync(RolloutRequest request, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
    {
        var seed = string.Create(CultureInfo.InvariantCulture, $"seed {request.Plan.Seed}");
        await output.WriteLineAsync(seed);
        await output.WriteLineAsync($"{request.Driver}");
        await output.WriteLineAsync(PlanText.Of(request.Plan));
        var display = new ProgressDisplay(output);
        signals.Answer = again => display.Say(StopText.Of(RunStage.Starting, again));
        var subject = await Subjects.DescribeAsync(request, signals.Stop);
        var store = new RunStore(request.Store);
        var folder = request.Folder ?? store.Create(request.Name, DateTimeOffset.UtcNow);
        var clock = new RunClock(TimeProvider.System);
        await using (var cluster = await ClusterFactory.CreateAsync(request, folder, display.Say, signals.Stop))
        {
            PlanFile.Write(request.Plan, folder.Plan);
            // A run that is a part of something larger is not what a person looks for next.
            if (request.Folder is null)
                store.MarkLatest(folder);
            await output.WriteLineAsync($"run  {folder.Root}");
            if (request.Recorded is { } recorded && SubjectText.Change(recorded, subject) is { } change)
                await output.WriteLineAsync(change);
            await RunAsync(request with { Subject = subject }, cluster, clock, folder, display, signals);
            if (request.Keep)
            {
                var code = await JudgeAsync();
                await KeptCluster.ShowAsync(cluster, folder.Kek, output, signals);
                return code;
            }
        }

        return await JudgeAsync();

        // An interrupted run is judged, too; only who gives it up gets no verdict.
        Task<int> JudgeAsync()
        {
            signals.Answer = again => display.Say(StopText.WhileJudging(folder.Root, again));
            return RolloutRun.JudgeAsync(folder, faults, seed, request.KnownIssues, request.Archive, output, signals.Abandon);
        }
    }

    /// <summary>Judges a stored run, prints its summary, archives it and answers with the verdict's exit code.</summary>
    public static async Task<int> JudgeAsync(RunFolder folder, ImmutableArray<Fault> faults, string lastLine, KnownIssueChoice known, IArchive? archive, TextWriter output, CancellationToken cancellationToken)
    {
        var clock = new RunClock(TimeProvider.System);
        var stored = Load(folder, faults) with { KnownIssues = known.Issues };
        if (stored.IsPruned)
            return await ShowKeptAsync(folder, known, output);
        await output.WriteLineAsync("judging");
        using var workload = WorkloadCatalogue.Create(stored.Plan, TimeProvider.System);
        var verdict = await Task.Run(() => RunJudge.Judge(stored, workload, cancellationToken), CancellationToken.None);
        await output.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"judged in {clock.Elapsed.TotalSeconds:0.0} s"));
        await output.WriteLineAsync();
        await output.WriteAsync(PrintableText.OfLines(await File.ReadAllTextAsync(folder.Summary, cancellationToken)));
        if (known.Of(verdict) != verdict.Verdict)
            await output.WriteLineAsync($"known issues are accepted, and there is nothing else: {VerdictName.Of(known.Of(verdict))}");
        await ArchiveUpload.SendAsync(archive, stored, verdict, output, cancellationToken);
        await output.WriteLineAsync(lastLine);
        return ExitCode.Of(known.Of(verdict));
    }

    /// <summary>Without its disks a run would be judged unknown, so its stored verdict stands.</summary>
    private static async Task<int> ShowKeptAsync(RunFolder folder, KnownIssueChoice known, TextWriter output)
    {
        await using var stream = File.OpenRead(folder.Verdict);
        var verdict = known.Of(VerdictFile.Read(stream, folder.Verdict));
        await output.WriteLineAsync(
            $"The disks of this run were removed after it was judged, so it cannot be judged again. It keeps its verdict: {VerdictName.Of(verdict)}.");
        await output.WriteLineAsync($"To test it again: {ReplayCommand.Rollout(folder.Plan, folder.ReadSubject())}");
        return ExitCode.Of(verdict);
    }

    private static StoredRun Load(RunFolder folder, ImmutableArray<Fault> faults)
    {
        try
        {
            var stored = StoredRun.Load(folder.Root, faults);
            return stored.Kek.Length == KeyWrap.KeySize
                ? stored
                : throw new BadInputException($"{folder.Kek} is not the KEK of {KeyWrap.KeySize} bytes that the run had, so that nothing sealed can be judged: put it back, or name another run.");
        }
        catch (MalformedInputException e)
        {
            throw new BadInputException($"{e.Message}: a run is judged by what it wrote, so put the file back as it was, or name another run.", e);
        }
    }

    private static async Task RunAsync(RolloutRequest request, ICluster cluster, RunClock clock, RunFolder folder, ProgressDisplay display, Signals signals)
    {
        using var history = HistoryWriter.Create(folder.History);
        using var timeline = TimelineWriter.Create(folder.Timeline);
        using var workload = WorkloadCatalogue.Create(request.Plan, TimeProvider.System, request.Client);
        var early = new EarlyFindings();
        timeline.Append(new RunEvent(0, RunEventKind.Note, RunSection.DriverNote, [], $"{request.Driver}"));
        timeline.Append(RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], request.Subject));
        timeline.Append(new RunEvent(0, RunEventKind.Note, RunSection.ClientNote, [], ClientNames.Describe(request.Client)));
        if (request.Subject.Commit is { } commit)
            timeline.Append(new RunEvent(0, RunEventKind.Note, RunNote.Commit, [], commit));
        var runner = new Runner(new RunSetup
        {
            Plan = request.Plan,
            Cluster = cluster,
            Control = new ClusterControl(cluster, TimeProvider.System),
            Workload = workload,
            Clock = clock,
            StoreFolder = folder.Root,
            WriteHistory = history.Append,
            WriteTimeline = Write,
            StageBegan = stage => display.Say(StageText.Of(stage)),
        });
        signals.Answer = again => display.Say(StopText.Of(runner.Snapshot().Stage, again));
        await display.ShowAsync(runner.Snapshot, runner.RunAsync(new Interruption(signals.Stop, signals.Abandon)));

        void Write(RunEvent happened)
        {
            timeline.Append(happened);
            foreach (var finding in early.Add(happened))
                display.Say($"FOUND: {PrintableText.Of(finding)}");
        }
    }
}
