using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Derived;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Sends the request tables to two builds, and reports the differences that reproduce on new clusters.
/// </summary>
/// <remarks>
/// Core sections are sent first, one sequence at a time. Further sections, other topologies, races and derived
/// sequences follow in batches. <see cref="SuspectList"/> replays and shrinks the differences.
/// </remarks>
internal sealed class TwinComparison(TwinPair pair, IReadOnlyList<RequestTable> tables, TimeProvider time)
{
    private const int BatchRequests = 4000, NightlyBorders = 4;
    private const string Unsent = "not every row was sent, because the candidate keeps failing";

    /// <summary>The passes over the core sections in each round, each with new random values and order.</summary>
    private const int PassesPerRound = 6;

    /// <summary>The shares of the core sections and of the others in the time of what is required.</summary>
    private const double CoreShare = 0.1, SectionShare = 0.4;

    private readonly TwinLedger _ledger = new(tables);
    private readonly List<string> _doubts = [];
    private readonly ErrorShares _errors = new();

    /// <summary>The requests that succeeded on the baseline, or null while they are not being collected.</summary>
    private HashSet<Request>? _accepted;

    private SequenceComparer _comparer = null!;
    private SuspectList? _suspects;
    private TimeSpan _duration;
    private long _began;
    private int _derived;
    private double _sectionsDone;

    /// <summary>
    /// Whether the first full pass is over, after which running out of time is not reported as an omission.
    /// </summary>
    private bool _repeats;

    /// <summary>The operations to skip, mapped to the known issues that require it.</summary>
    public ILookup<string, string> Avoided { get; init; } = Array.Empty<string>().ToLookup(name => name);

    /// <summary>Whether to also send generated variants of the requests in the tables.</summary>
    public bool Derives { get; init; }

    /// <summary>Whether to also send the nightly sections and test additional shard boundaries.</summary>
    public bool SendsAll { get; init; }

    /// <summary>
    /// The minimum number of generated request variants to send. The comparison overruns its duration to reach it, so
    /// that a busy machine does not test less.
    /// </summary>
    public int MinDerived { get; init; }

    /// <summary>Whether the comparison stops early once everything has been sent.</summary>
    public bool EndsWhenSent { get; init; }

    /// <summary>Whether only the rows as written are needed. All else is sent in the idle time of other work.</summary>
    public bool EndsAtMinimum { get; init; }

    /// <summary>The time beyond the duration for what only <see cref="SendsAll"/> sends.</summary>
    public TimeSpan ExtraTime { get; init; }

    /// <summary>Tells whether other work goes on, whose idle time more requests may fill.</summary>
    public Func<bool> IsBesideWork { get; init; } = () => false;

    /// <summary>Waits until the machine has time for requests beyond the minimum.</summary>
    public Func<CancellationToken, Task> AwaitIdleTimeAsync { get; init; } = _ => Task.CompletedTask;

    /// <summary>Optional node settings. The requests are sent again under each one.</summary>
    public IReadOnlyList<SettingRow> Settings { get; init; } = [];

    /// <summary>The protocols affected by the change under test, which get most of the time.</summary>
    public IReadOnlyCollection<string> Touched { get; init; } = [];

    public DifferenceJudge Judge { get; init; } = new();

    public AddedRows Added { get; init; } = new([]);

    public ApprovedExamples Examples { get; init; } = new([]);

    public Action<string> Progress { get; init; } = _ => { };

    /// <summary>The differences that have recurred, and wait for their replay on new clusters.</summary>
    public IEnumerable<string> Sightings => _suspects?.Causes ?? [];

    /// <summary>Measures how far the comparison has got. Any thread may ask.</summary>
    public WorkShare Measure()
    {
        if (EndsAtMinimum)
            return new(Math.Min(1, _sectionsDone / CoreShare / 2), "");
        var spent = _began == 0 ? 0 : time.GetElapsedTime(_began) / (_duration + ExtraTime);
        var required = _sectionsDone + ((1 - CoreShare - SectionShare) * Math.Min(1, _derived / (double)MinDerived));
        var done = Math.Min(1, MinDerived == 0 ? spent : Math.Min(spent, required));
        return new(done, $"{(int)(100 * done)} % of the requests");
    }

    /// <summary>Sends the core sections, which take seconds.</summary>
    /// <returns>
    /// A function that sends every other request, repeats requests until the time is up, and reports. The time until
    /// it is called does not count.
    /// </returns>
    public async Task<Func<Task<TwinReport>>> BeginAsync(TwinReport report, TimeSpan duration, CancellationToken stop)
    {
        var suspects = _suspects = new SuspectList(pair, Judge, _ledger, Progress);
        var schedule = new TwinSchedule(tables, report.Seed) { Touched = Touched };
        _comparer = new(pair, Judge, _ledger, suspects)
        {
            Avoided = Avoided,
            Baseline = report.Baseline,
            Progress = Progress,
            Count = Count,
        };
        (_duration, _began) = (duration, time.GetTimestamp());
        await Examples.SendAsync(pair, tables, stop);
        var core = schedule.ListCore();
        foreach (var sequence in core)
            await _comparer.CompareAsync(sequence, stop);
        await DiscardSlowedAsync(core);
        _sectionsDone = CoreShare;
        var paused = time.GetTimestamp();
        return () =>
        {
            _began += time.GetTimestamp() - paused;
            return FinishAsync(report, schedule, suspects, stop);
        };
    }

    private async Task<TwinReport> FinishAsync(
        TwinReport report, TwinSchedule schedule, SuspectList suspects, CancellationToken stop)
    {
        var races = new RaceComparison(pair, Progress);
        await SendSectionsAsync(schedule, _duration + ExtraTime, stop);
        _comparer.ForgetLosses();
        if (Derives)
            await DeriveAsync(schedule, races, _duration + ExtraTime, stop);
        await RepeatAsync(schedule, _duration, stop);
        report = await suspects.ConfirmAsync(report, stop);
        await Judge.ReplayExitsAsync(pair, stop);
        await pair.RenewAsync();
        var unconfirmed = _ledger.ListUnconfirmed().ToList();
        if (_ledger.IsCandidateErratic)
            unconfirmed.Add($"the {report.Candidate} node often gave other answers that replays did not repeat");
        var stored = pair.CacheHits > 0 ? $"; the base's answers to {pair.CacheHits} sequences were stored" : "";
        report = report with
        {
            Protocols = [.. _ledger.ListProtocols()],
            Differences = [.. report.Differences, .. races.Differences, .. _comparer.Refusals.Differences],
            Doubts = [.. report.Doubts, .. unconfirmed.Union(_doubts, StringComparer.Ordinal), .. _ledger.ListDoubts()],
            HasUnconfirmed = unconfirmed.Count > 0,
            ErrorShares = [.. _errors.List()],
            NotCompared = [.. _ledger.Omissions, .. _errors.ListRefused()],
            Notes = _derived + pair.CacheHits > 0 ? [$"{_derived} derived sequences were compared{stored}"] : [],
        };
        return Judge.AddExits(report, pair);
    }

    private async Task SendSectionsAsync(TwinSchedule schedule, TimeSpan end, CancellationToken stop)
    {
        var more = schedule.DrawSections(SectionTier.More, SendsAll ? SectionTier.Nightly : SectionTier.More);
        if (!await SendTogetherAsync("sequences of further sections", more, TimeSpan.MaxValue, stop))
            _doubts.Add(Unsent);
        var routes = Derives ? schedule.ListRoutes(SendsAll ? NightlyBorders : 1, Settings) : [];
        foreach (var route in routes)
        {
            var highest = route.Setting is null ? SectionTier.More : SectionTier.Core;
            var all = schedule.DrawSections(SectionTier.Core, highest, route);
            var isRequired = MinDerived > 0 && route.Setting is null;
            if (!await SendTogetherAsync($"sequences{route.Description}", all, end, stop) && isRequired)
                _doubts.Add(Unsent);
            if (route.Nodes == 1)
                await pair.DiscardAsync(route);
            _sectionsDone += SectionShare / routes.Count;
        }
    }

    private async Task DeriveAsync(TwinSchedule schedule, RaceComparison? races, TimeSpan end, CancellationToken stop)
    {
        var originals = schedule.DrawOriginals();
        var accepted = _accepted = [];
        await SendTogetherAsync(name: null, originals, end, stop);
        _accepted = null;
        if (!HasTime(AdjustEnd(end)))
        {
            Omit($"races, and {(accepted.Count == 0 ? "all" : "most")} derived sequences");
            return;
        }

        if (races is not null && RaceComparison.List(originals.Select(_comparer.Reduce)) is [_, ..] all)
        {
            Progress($"Sending {all.Count} requests beside themselves");
            await races.CompareAsync(all, stop);
            all.ForEach(Examples.CountRace);
        }

        await SendTogetherAsync("derived sequences", schedule.Derive(accepted.Contains), end, stop);
    }

    private async Task RepeatAsync(TwinSchedule schedule, TimeSpan end, CancellationToken stop)
    {
        _repeats = true;
        while (tables.Any(table => table.Sections.Count > 0) && HasTime(AdjustEnd(end)))
        {
            var drawn = Enumerable.Range(0, PassesPerRound)
                .SelectMany(_ => schedule.DrawSections(SectionTier.Core, SectionTier.Core));
            await SendTogetherAsync(name: null, [.. drawn.OrderBy(TwinSchedule.IsLarge)], end, stop);
            if (EndsWhenSent)
                return;
            if (Derives && HasTime(end))
                await DeriveAsync(schedule, races: null, end, stop);
        }
    }

    /// <summary>Sends sequences in concurrent batches, and returns whether all were compared.</summary>
    /// <param name="name">
    /// The report's label for sequences skipped for lack of time, or null to not report them.
    /// </param>
    private async Task<bool> SendTogetherAsync(
        string? name, List<RequestSequence> all, TimeSpan end, CancellationToken stop)
    {
        var (sent, compared) = (0, 0);
        while (sent < all.Count && GoesOn())
        {
            if (EndsAtMinimum ? end != TimeSpan.MaxValue : MinDerived > 0 && _derived >= MinDerived && !SendsAll)
                await AwaitIdleTimeAsync(stop);
            var batch = new List<RequestSequence>();
            for (var size = 0; size < BatchRequests && sent < all.Count; size += batch[^1].Requests.Length)
                batch.Add(ReadBack.AddTo(all[sent++]));
            compared += batch.Count - await _comparer.CompareTogetherAsync(batch, GoesOn, stop);
        }

        await DiscardSlowedAsync(all[..sent]);
        if (name is not null && compared < all.Count)
            Omit(compared == 0 ? $"all {name}" : $"{all.Count - compared} of {all.Count} {name}");
        return compared == all.Count;

        // A candidate that keeps exiting would use up the time with restarts.
        bool GoesOn() => HasTime(Judge.HasFailedNode(pair) ? _duration + ExtraTime : AdjustEnd(end));
    }

    private async Task DiscardSlowedAsync(List<RequestSequence> sent)
    {
        foreach (var route in sent.Where(TwinSchedule.IsLarge).Select(one => one.Route).Distinct())
            await pair.DiscardAsync(route);
    }

    /// <summary>Postpones the end of the first pass until the minimum is sent, and while other work goes on.</summary>
    private TimeSpan AdjustEnd(TimeSpan end)
    {
        if (_derived < MinDerived || ((MinDerived > 0 || EndsAtMinimum) && IsBesideWork()))
            return _repeats ? end : TimeSpan.MaxValue;
        return EndsAtMinimum && end != TimeSpan.MaxValue ? TimeSpan.Zero : end;
    }

    private bool HasTime(TimeSpan end) => time.GetElapsedTime(_began) < end;

    private void Omit(string what)
    {
        if (!_repeats && tables.Count > 0)
            _ledger.Omit($"{what}, for lack of time");
    }

    private void Count(Trial trial)
    {
        _ledger.Count(trial);
        _errors.Count(trial);
        pair.Remember(trial);
        Added.Count(trial);
        Examples.Count(trial);
        _derived += trial.Sequence.IsDerived ? 1 : 0;
        _accepted?.UnionWith(
            trial.Sequence.Requests.Zip(trial.Baseline).Where(one => one.Second.IsSuccess).Select(one => one.First));
    }
}
