using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Runs the reproductions of listed bugs on one build, since only the build says which bugs it has.</summary>
/// <remarks>
/// <see cref="PrepareAsync"/> tries the entries that plans would avoid, and <see cref="ConfirmAsync"/> any other when
/// it is about to excuse something. <see cref="TrialStore"/> keeps the results, and <see cref="Confirmations"/> says
/// what follows from them.
/// </remarks>
internal sealed class BugTrials : IBugTrials
{
    private readonly ConcurrentDictionary<(string Id, bool IsQueued), SemaphoreSlim> _turns = new();
    private readonly ConcurrentDictionary<string, Standing> _tried = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _asked = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, KnownIssue> _disturbed = new(StringComparer.Ordinal);
    private readonly RolloutRequest _build;
    private readonly Overrides _setup;
    private readonly TextWriter _output;
    private readonly Lazy<Task<TrialStore>> _store;

    /// <param name="build">The build, its lists and the store. Its plan gives the nodes' set-up.</param>
    public BugTrials(RolloutRequest build, TextWriter output)
    {
        var (known, given) = (build.KnownIssues, build.Plan.Settings);

        // As a base's, the runs of a trial do not become the latest.
        _build = build with
        {
            KnownIssues = known with { Accepts = true, Trials = null, Confirmations = Confirmations.None },
            IsBase = true,
            Name = "repro",
            Keep = false,
            Archive = null,
            Recorded = null,
            BasePort = null,
        };

        // A reproduction chooses its own groups, load and keys.
        _setup = Overrides.None.Then(own => own with
        {
            Defect = given.Defect,
            NodeArgs = [.. own.NodeArgs.Except(given.NodeArgs, StringComparer.Ordinal), .. given.NodeArgs],
            NodeEnv = own.NodeEnv.SetItems(given.NodeEnv),
            NodeSettings = [.. own.NodeSettings.UnionBy(given.NodeSettings, row => row.Name, StringComparer.Ordinal)],
            Features = given.Features.IsEmpty ? own.Features : given.Features,
            AdminBinary = given.AdminBinary,
        });
        (_output, _store) = (output, new(() => TrialStore.OpenAsync(_build, _setup, CancellationToken.None)));
        Bugs = known.Issues.RemoveAll(issue => !issue.IsBug && issue.Avoid is null);
    }

    /// <summary>The open entries that do more than declare an error lawful or a feature missing.</summary>
    public ImmutableArray<KnownIssue> Bugs { get; }

    /// <summary>Returns a request's list, such that it confirms the bugs that are about to excuse something.</summary>
    public static KnownIssueChoice AddTo(RolloutRequest build, TextWriter output)
    {
        var trials = new BugTrials(build, output);
        var known = build.KnownIssues with { Trials = trials.Bugs.IsEmpty ? null : trials };
        ActiveTrial.Current.Journal.FindListed ??= (seen, stop) => ListedSightings.FindAsync(known, seen, stop);
        return known;
    }

    /// <summary>Checks whether an entry has an <c>avoid</c> that changes plans.</summary>
    public static bool Avoids(KnownIssue issue) => issue.Avoid is { IsEmpty: false };

    /// <summary>Checks whether an entry has a life or a request file, which take seconds.</summary>
    public static bool IsQuick(KnownIssue issue) =>
        issue.ReproducedBy is { } name ? RequestFile.IsPath(name) : issue.HasShortestLives;

    /// <summary>Tries the chosen entries side by side, and returns the list for plans and runs.</summary>
    /// <param name="queue">Its deadline ends the trials.</param>
    public static async Task<KnownIssueChoice> PrepareAsync(
        RolloutRequest build, Predicate<KnownIssue> isChosen, WorkQueue queue, TextWriter output,
        CancellationToken stop)
    {
        var known = AddTo(build, output);
        if (known.Trials is not BugTrials trials)
            return known;
        var chosen = trials.Bugs.RemoveAll(issue => !isChosen(issue) || !issue.IsExpectedOf(build.Subject));
        foreach (var issue in chosen.Where(issue => Avoids(issue) && !issue.CanBeReproduced
            && !KnownIssueFile.ShippedIssues.Contains(issue)))
            trials.Print($"Warning: {issue.Id} avoids nothing, since it has no reproduction: give its entry one.");
        await trials.TryAllAsync(chosen.RemoveAll(issue => !issue.CanBeReproduced), queue, stop);
        return known with { Confirmations = await trials.ReadAsync(stop) };
    }

    public async Task<Confirmations> ReadAsync(CancellationToken stop)
    {
        var store = await _store.Value.WaitAsync(stop);
        return new(Bugs.ToImmutableSortedDictionary(
            issue => issue.Id,
            issue => store.FindStanding(issue) is var stored && stored == Standing.Shown
                ? stored
                : _tried.GetValueOrDefault(issue.Id, stored),
            StringComparer.Ordinal));
    }

    public async Task<Confirmations> ConfirmAsync(KnownIssue issue, WorkQueue? queue, CancellationToken stop)
    {
        // An item of the queue must not wait for a trial that waits for the queue.
        var turn = _turns.GetOrAdd((issue.Id, queue is not null), _ => new(1));
        await turn.WaitAsync(stop);
        try
        {
            var known = await ReadAsync(stop);
            if (known[issue] is Standing.Shown or Standing.NoReproduction || _asked.ContainsKey(issue.Id))
                return known;
            Print($"a finding resembles {issue.Id}, so its reproduction is tried");
            using var place =
                queue is null ? MachineQueue.Open(Timeout.InfiniteTimeSpan, _build.Store, _output, stop) : null;
            var result = await DecideAsync(issue, isQuick: false, queue ?? place!, stop);
            _asked[issue.Id] = true;
            Print(result.ShowsBug ? $"{issue.Id} is confirmed" : $"{issue.Id} did not show: {result.Reason}");
            return await ReadAsync(stop);
        }
        finally
        {
            turn.Release();
        }
    }

    public async Task AddSightingAsync(KnownIssue issue, RunSubject tested, CancellationToken stop)
    {
        if (tested.Node == _build.Subject.Node && tested.Defect == _build.Plan.Settings.Defect
            && !(await ReadAsync(stop)).Confirms(issue))
            (await _store.Value).Add(issue, new(Verdict.Invalid, "it showed in its scenario"), isWhole: true);
    }

    /// <summary>Runs a reproduction once. A build that cannot be started gives no verdict.</summary>
    /// <param name="isQuick">Whether a stored sighting or the bug's file alone will do.</param>
    public async Task<ReproResult> TryAsync(KnownIssue issue, bool isQuick, WorkQueue queue, CancellationToken stop)
    {
        try
        {
            var (store, build) = (await _store.Value, new Reproducer(_build, _setup, queue, TextWriter.Null));
            var result = isQuick && store.Find(issue) is { ShowsBug: true } shown
                ? shown
                : await store.TryAsync(build, issue, isQuick, stop);
            if (result.IsOtherFailure)
                _disturbed[issue.Id] = issue;
            OtherHarm.Record(result, _build);
            return result;
        }
        catch (Exception failure) when (failure is ClusterException or NodeFlagsException or PlanException
            or DeadlineException or EngineException or BadInputException or MalformedInputException)
        {
            return new(Verdict.Unknown, failure.Message);
        }
    }

    /// <summary>Gives an earlier build the chance to show the other failures that reproductions have met.</summary>
    /// <param name="onOld">Turns a request for this build into one for the earlier build.</param>
    public Task RepeatDisturbedAsync(
        Func<RolloutRequest, RolloutRequest> onOld, WorkQueue queue, CancellationToken stop)
    {
        var theirs = new BugTrials(onOld(_build), _output);
        return ForEachAsync(
            ActiveTrial.Current.Journal.Open.All.IsEmpty ? [] : _disturbed.Values,
            async (issue, end) => await theirs.TryAsync(issue, isQuick: true, queue, end),
            stop);
    }

    /// <summary>Runs trials side by side, as many as the driver can carry, until they end or are cancelled.</summary>
    public async Task ForEachAsync<T>(
        IEnumerable<T> items, Func<T, CancellationToken, ValueTask> run, CancellationToken end)
    {
        var lanes = LifeSession.FindMaxLanes(_build.Subject);
        var options = new ParallelOptions { MaxDegreeOfParallelism = lanes, CancellationToken = end };
        using var work = new WorkGroup(end);
        _ = work.Start(() => Parallel.ForEachAsync(items, options, run));
        await work.TryWaitAsync();
    }

    /// <summary>Runs a reproduction, and again if a busy machine may be why it has no verdict.</summary>
    private async Task<ReproResult> DecideAsync(KnownIssue issue, bool isQuick, WorkQueue queue, CancellationToken stop)
    {
        var result = await TryAsync(issue, isQuick, queue, stop);
        if (result is { Verdict: Verdict.Unknown, IsUnsupported: false } && IsQuick(issue))
            result = await TryAsync(issue, isQuick, queue, stop);
        _tried[issue.Id] = result.IsUnsupported ? Standing.NoReproduction : Standing.NotShown;
        return result;
    }

    private async Task TryAllAsync(ImmutableArray<KnownIssue> chosen, WorkQueue queue, CancellationToken stop)
    {
        // The run itself reports a missing program.
        if (chosen.IsEmpty || (_build.Subject.Driver == RunSubject.ProcessDriver && !File.Exists(_build.Subject.Node)))
            return;
        var (known, files) = (await ReadAsync(stop), new ReproFiles(_build.KnownIssues));
        var groups = TrialOrder.Arrange(chosen, known, files);
        if (groups is [])
            return;
        Print($"trying {TextLayout.Count(groups.Count, "listed bug")} on this build, since only its own are avoided");
        var (done, shown) = (0, new ConcurrentBag<string>());
        await using (Heartbeat.Start(_ => $"{done} of {groups.Count} listed bugs tried", Console.Error, seconds: 10))
            await ForEachAsync(groups, TryUntilShownAsync, queue.End);
        stop.ThrowIfCancellationRequested();
        var ids = shown.IsEmpty ? "none" : string.Join(", ", shown.Order(StringComparer.Ordinal));
        Print($"confirmed in {(int)queue.Elapsed.TotalSeconds} s: {ids}");

        async ValueTask TryUntilShownAsync(List<KnownIssue> same, CancellationToken end)
        {
            foreach (var issue in same.Where(next =>
                !same.Exists(one => shown.Contains(one.Id) && TrialOrder.StandsFor(one, next))))
            {
                if ((await DecideAsync(issue, isQuick: true, queue, end)).ShowsBug)
                    shown.Add(issue.Id);
            }

            Interlocked.Increment(ref done);
        }
    }

    private void Print(string line) => _output.WriteLine(ErrorLine.Of(line));
}
