using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// Executes one plan: creates the cluster, runs the workload and faults, then checks and stores the result.
/// </summary>
internal sealed class RolloutRun(RunPurpose purpose, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
{
    public async Task<JudgedRun> RunAsync(RolloutRequest request, Action<RunFolder> created)
    {
        var programs = PlanPrograms.Locate(request.Plan, request.Subject);
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"seed {request.Plan.Seed}"));
        output.WriteLine($"{request.Driver}");
        output.WriteLine(PlanText.Of(request.Plan));

        var display = new ProgressDisplay(output, request.IsVerbose);
        signals.OnSignal = again => display.WriteLine(StopText.Of(RunStage.Starting, again));
        var subject = await Subjects.DescribeAsync(request, signals.Stop);
        output.WriteLine(Subjects.Announce(new Provenance([subject], Started: null)));
        var folder = new RunStore(request.Store).Create(request.Name, DateTimeOffset.UtcNow);
        created(folder);
        using var inUse = RunLock.Share(folder);
        using var trial = ActiveTrial.BeginTest($"the run {folder.Label}", folder.Root);
        var clock = new RunClock(TimeProvider.System);
        var ending = new RunEnding(folder, faults, request.KnownIssues with { IsCarried = true, Later = null }, output)
        {
            Archive = request.Archive,
            Programs = [.. programs.Values],
            Purpose = purpose,
            IsVerbose = request.IsVerbose,
            CheckUntil = purpose.IsShown || trial.Journal.ExpectsHarm ? null : trial.Journal.Abandon,
        };
        RunVerdict? verdict = null;
        await using (var cluster = await ClusterFactory.CreateAsync(request, folder, display.WriteLine, signals.Stop))
        {
            await BeginAsync(request, subject, folder, ending);
            try
            {
                await RunAsync(request with { Subject = subject }, cluster, clock, folder, display);
            }
            catch (OperationCanceledException)
                when (ending.CheckUntil is not null && signals.Stop.IsCancellationRequested)
            {
                // What it has left is checked below.
            }

            if (request.Keep)
            {
                verdict = await JudgeAsync();
                ending.Print();
                await KeptCluster.ShowAsync(cluster, folder.Kek, output, signals);
            }
        }

        GoCoverage.Collect(folder, GoCoverage.FindTarget(request.Store, subject.Digest, request.IsBase), output);
        verdict ??= await JudgeAsync();
        var compacts = request.Compacts && purpose.IsKept;
        if (compacts && request.Plan.Settings.Dense && request.KnownIssues.Of(verdict) == Verdict.Valid)
            HistoryCompression.Apply(folder);
        inUse.Dispose();
        // A campaign removes the disks of a valid run at once.
        if (compacts && (purpose.IsShown || verdict.Verdict != Verdict.Valid))
            await ending.CompactAsync(verdict.Verdict == Verdict.Valid, signals.Abandon);
        if (!request.Keep)
            ending.Print();
        return new JudgedRun(folder, verdict);

        // An interrupted run is still checked; only a second signal leaves it without a verdict.
        async Task<RunVerdict> JudgeAsync()
        {
            signals.OnSignal = again => display.WriteLine(StopText.WhileJudging(folder.Root, again));
            var judged = await ending.JudgeAsync(signals.Abandon);
            trial.Finish();
            return judged;
        }
    }

    private async Task BeginAsync(RolloutRequest request, RunSubject subject, RunFolder folder, RunEnding ending)
    {
        PlanFile.Write(request.Plan, folder.Plan);
        new RunLists(folder).Write(request.KnownIssues);
        await ending.SaveConfirmationsAsync(signals.Abandon);
        RunFormats.Write(folder);
        if (purpose.IsShown)
        {
            new RunStore(request.Store).MarkLatest(folder);
            ActiveTrial.Current.Journal.KeepIn(folder.Root);
        }

        output.WriteLine($"run  {folder.Root}");
        if (request.Recorded is { } recorded && SubjectText.Change(recorded, subject) is { } change)
            output.WriteLine(change);
    }

    private async Task RunAsync(
        RolloutRequest request, ICluster cluster, RunClock clock, RunFolder folder, ProgressDisplay display)
    {
        using var history = HistoryWriter.Create(folder.History);
        using var timeline = TimelineWriter.Create(folder.Timeline);
        using var workload = WorkloadCatalogue.Create(request.Plan, TimeProvider.System, request.Client);
        var (early, trial) = (new EarlyFindings(), ActiveTrial.Current);
        timeline.Append(new RunEvent(0, RunEventKind.Note, RunSection.DriverNote, [], $"{request.Driver}"));
        timeline.Append(
            RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], request.Subject with { CarriesLists = true }));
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
            Elections = request.Elections,
            KeepsNodes = request.Keep,
            Actions = new ScenarioActions(folder, PlanPrograms.Locate(request.Plan, request.Subject)),
            WriteHistory = history.Append,
            WriteTimeline = Write,
            StageBegan = stage => display.WriteLine(StageText.Of(stage)),
        });
        signals.OnSignal = again => display.WriteLine(StopText.Of(runner.Snapshot().Stage, again));
        await new Deadline("the run", runner.Limit) { FindAwaited = () => runner.Snapshot().Awaited }.RunAsync(
            abandon => display.ShowAsync(runner.Snapshot, runner.RunAsync(new Interruption(signals.Stop, abandon))),
            signals.Abandon);

        void Write(RunEvent happened)
        {
            timeline.Append(happened);
            if (happened.Data is NodeExited or NodeStarted { Result: StartResult.Refused })
                trial.Judge(cluster.Nodes.Where(node => happened.Nodes.Contains(node.Id)));
            if (happened.Data is ActionEnded)
                display.WriteLine(TextLayout.Clip($"step {happened.Name} {happened.Detail}"));
            foreach (var finding in early.Add(happened))
                display.ShowFinding(finding, mayBeKnown: !request.KnownIssues.Bugs.IsEmpty);
        }
    }
}
