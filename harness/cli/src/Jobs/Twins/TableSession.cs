using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Starts the clusters of a comparison's requests and admin calls, when the queue admits them.</summary>
/// <param name="disks">The folder for the nodes' files.</param>
internal sealed class TableSession(TwinSession session, DifferenceJudge judge, StoredAnswers? stored, string disks)
{
    /// <summary>The derived sequences that a verdict needs; twice as many if the change touches a protocol.</summary>
    private const int MinDerived = 5000;

    private static readonly TimeSpan IdlePoll = TimeSpan.FromSeconds(0.5);

    /// <summary>How long the clusters wait for idle time. Even idle, they take a tenth of two cores.</summary>
    private static readonly TimeSpan MaxIdleWait = TimeSpan.FromSeconds(5);

    private readonly TwinRequest _request = session.Request;
    private readonly WorkQueue _queue = session.Queue;
    private readonly AddedRows _added = new(session.Request.Added);
    private readonly WorkProgress.Part _requests = session.Progress.Add(session.Request.ExpectedRequestsDuration);
    private TwinComparison? _comparison;
    private bool _hasMadeRoom;

    /// <summary>Whether the clusters were set up, and have answered the core sections.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Adds the differences that were seen, but not yet confirmed, to the report of an interruption.</summary>
    public TwinReport DescribeSightings(TwinReport unfinished) =>
        _comparison?.Sightings.Select(cause => $"seen, but not confirmed: {cause}").ToList() is [_, ..] seen
            ? unfinished with { Doubts = [.. unfinished.Doubts, .. seen], HasUnconfirmed = true }
            : unfinished;

    /// <summary>Says what became of the rows that users' files have added.</summary>
    public IEnumerable<string> DescribeAdded() => _added.Describe();

    /// <param name="startLives">Starts the lives unless they run, and returns their end.</param>
    /// <param name="startAdmin">Starts the admin calls, and returns their end.</param>
    /// <exception cref="ClusterException">A cluster cannot be started or encrypted.</exception>
    public async Task<TwinReport> CompareRequestsAsync(
        Func<Task> startLives, Func<Task> startAdmin, CancellationToken stop)
    {
        var (others, empty) = (Task.CompletedTask, _request.BeginReport());
        await using var baseline = new RoutedTwin(
            _request.Base ?? _request.Node,
            TwinSetup.AdmitClients(_request.BaselineSettings),
            Path.Combine(disks, "a"));
        await using var candidate =
            new RoutedTwin(_request.Node, TwinSetup.AdmitClients(_request.Settings), Path.Combine(disks, "b"));
        var item = new WorkItem(WorkKind.Requests, Nodes: 2, Cores: 0.5)
        {
            IsLoaded = true,
            CountRunning = () => baseline.RunningNodes + candidate.RunningNodes,
        };
        var pair = new TwinPair(baseline, candidate, _queue.Time) { Stored = stored };
        var admission = await _queue.EnterAsync(item, stop);
        try
        {
            var clusters = await Task.WhenAll(baseline.Direct.OpenAsync(stop), candidate.Direct.OpenAsync(stop));
            var byLack = _request.Tables.Where(table => table.Protocol != RequestTable.Admin)
                .ToLookup(table => clusters[0].Abilities.MissingProtocols.Contains(table.Protocol));
            _comparison = CreateComparison(pair, [.. byLack[false]], clusters[0], IsBesideWork);
            _requests.Measure = _comparison.Measure;
            var sendRest = await _comparison.BeginAsync(empty, session.Fit(_request.Duration), stop);
            HasBegun = true;
            if (_request.LivesDuration > TimeSpan.Zero && !_request.LeavesRoom)
            {
                // The other requests would take the processors from the lives, which find more for their time.
                await pair.RenewAsync();
                admission.Dispose();
                await startLives();
                admission = await _queue.EnterAsync(item, stop);
            }

            others = Task.WhenAll(startLives(), startAdmin());
            var report = await sendRest();
            _requests.End();
            return report.Merge(empty with
            {
                NotCompared = [.. byLack[true].Select(table => $"{table.Protocol}: the base does not have it")],
            });
        }
        finally
        {
            admission.Dispose();
        }

        // Other work counts only while it runs: if it is queued, it may be waiting for these clusters to end.
        bool IsBesideWork() => !_hasMadeRoom && !others.IsCompleted && _queue.Items > 1;
    }

    public async Task<TwinReport> CompareAdminAsync(CancellationToken stop)
    {
        var empty = _request.BeginReport();
        var table = _request.Tables.FirstOrDefault(one => one.Protocol == RequestTable.Admin);
        if (table is null || _request.Base is null)
            return empty;
        if (_request.Settings.Unencrypted)
            return empty with { NotCompared = ["admin: its calls need the encryption flags"] };
        var baseline = new AdminTwin(_request.Base, _request.BaselineSettings, Path.Combine(disks, "admin-a"));
        var candidate = new AdminTwin(_request.Node, _request.Settings, Path.Combine(disks, "admin-b"));
        var pair = new TwinPair(baseline, candidate, _queue.Time) { Stored = stored };
        var comparison = new AdminComparison(pair, table, _queue.Time)
        {
            Judge = judge,
            Added = _added,
            Examples = session.Examples,
            SendsAll = _request.SendsAll,
            SendsStarts = _request.HasMinimum,
            Logs = (baseline.Logs, candidate.Logs),
            Progress = session.Print,
        };

        // These clusters mostly wait for starts and elections.
        var item = new WorkItem(WorkKind.Admin, Nodes: 2, Cores: 0.1)
        {
            CountRunning = () => baseline.RunningNodes + candidate.RunningNodes,
        };
        var duration = _request.Duration + (_request.LeavesRoom ? _request.ExpectedLivesDuration : TimeSpan.Zero);
        var part = session.Progress.Add(_request.ExpectedLivesDuration / 20);
        part.Measure = () => comparison.Share;
        var report = await _queue.RunAsync(item, () => comparison.RunAsync(empty, session.Fit(duration), stop), stop);
        part.End();
        return report;
    }

    private TwinComparison CreateComparison(
        TwinPair pair, List<RequestTable> tables, ICluster baseline, Func<bool> isBesideWork)
    {
        return new(pair, tables, _queue.Time)
        {
            Avoided = _request.Settings.Avoid
                .SelectMany(avoided => avoided.Commands, (avoided, command) => (avoided.Issue, Command: command))
                .ToLookup(one => one.Command, one => one.Issue, StringComparer.Ordinal),
            Derives = _request.Derives,
            SendsAll = _request.SendsAll,
            ExtraTime = session.Fit(_request.Duration + _request.ExtraTime) - session.Fit(_request.Duration),
            MinDerived = _request is { HasMinimum: true, EndsAtMinimum: false }
                ? MinDerived * (_request.Touched.Count > 0 ? 2 : 1)
                : 0,
            EndsWhenSent = _request.EndsWhenSent,
            EndsAtMinimum = _request.EndsAtMinimum,
            IsBesideWork = isBesideWork,
            AwaitIdleTimeAsync = AwaitIdleTimeAsync,
            Settings = _request.SendsAll ? TwinSetup.ListSettings(_request.Settings, baseline) : [],
            Touched = _request.Touched,
            Judge = judge,
            Added = _added,
            Examples = session.Examples,
            Progress = session.Print,
        };

        async Task AwaitIdleTimeAsync(CancellationToken stop)
        {
            for (var waited = IdlePoll; isBesideWork() && !_queue.HasIdleTime; waited += IdlePoll)
            {
                await Task.Delay(IdlePoll, _queue.Time, stop);
                _hasMadeRoom = waited >= MaxIdleWait;
            }
        }
    }
}
