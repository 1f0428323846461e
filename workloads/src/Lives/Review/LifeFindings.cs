using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>
/// Decides what the trials of lives mean. It runs nothing, so <c>judge</c> gets the same result from stored trials.
/// </summary>
/// <remarks>
/// Each step is reviewed after the one before it: <see cref="StepReview"/> counts its differences, and
/// <see cref="LifeInvariants"/> its violations. <see cref="Decide(Life)"/> then applies what only other lives can tell:
/// which inputs harm the base, and which approvals still hold. It is thread-safe.
/// </remarks>
internal sealed class LifeFindings(LifeBugs bugs, ImmutableArray<ApprovalLine> approvals)
{
    private readonly OrderedDictionary<string, LifeRecord> _records = new(StringComparer.Ordinal);
    private readonly List<LifeTrial> _examples = [];
    private readonly ImmutableArray<KnownIssue> _proved = [.. bugs.Gone];
    private readonly Lock _lock = new();

    /// <summary>The unlisted violations that both builds have had, each with the last fault before it.</summary>
    private readonly HashSet<(string? Fault, string Violation)> _shared = [];

    private readonly ILookup<string, KnownIssue> _byShortest = bugs.Closed.Concat(bugs.Open)
        .SelectMany(issue => LifeBugs.ListShortest([issue]), (issue, life) => (issue, life))
        .ToLookup(one => $"{one.life}", one => one.issue, StringComparer.Ordinal);

    public LifeBugs Bugs { get; private set; } = bugs;

    /// <summary>For each bug that the candidate has fixed, a trial in which only the base shows it.</summary>
    public ImmutableSortedDictionary<string, LifeTrial> Fixes { get; private set; } =
        ImmutableSortedDictionary.Create<string, LifeTrial>(StringComparer.Ordinal);

    /// <summary>The shorter lives and the pictures of confirmed findings, which are not judged.</summary>
    public List<LifeTrial> ListExamples()
    {
        lock (_lock)
            return [.. _examples];
    }

    /// <summary>Returns the last plain trial of a life; null if none showed anything.</summary>
    public LifeTrial? FindTrial(Life life)
    {
        lock (_lock)
            return _records.GetValueOrDefault($"{life}")?.Trials.FindLast(trial => trial.Kind != TrialKind.Rested);
    }

    public void Add(LifeTrial trial)
    {
        var life = trial.Life;
        lock (_lock)
        {
            if (trial.Kind == TrialKind.Example)
            {
                _examples.Add(trial);
                return;
            }

            _records.TryAdd($"{life}", new(life));
            _records[$"{life}"].Add(trial);
            _shared.UnionWith(trial.Candidate[LifeOutcome.Violations]
                .Where(one => trial.Base?[LifeOutcome.Violations].Contains(one) == true
                    && LifeBugs.Find(Bugs.Open, life, one) is null)
                .Select(violation => (life.Fault?.Step.Name, violation)));
            foreach (var issue in _byShortest[$"{life}"].Where(issue => !Fixes.ContainsKey(issue.Id)
                && FindEffect(issue, life, trial.Base) is not null && DecideFix(issue, life) == Ruling.Fails))
            {
                Bugs = Bugs with { Gone = Bugs.Gone.Add(issue) };
                Fixes = Fixes.SetItem(issue.Id, trial);
            }
        }
    }

    /// <summary>
    /// Tests a fix as the reverse of a new bug: only the base must show it in its shortest life, again and again. An
    /// exit with another text is no fix. <see cref="Ruling.Fails"/> means that the candidate has fixed it.
    /// </summary>
    public Ruling DecideFix(KnownIssue issue, Life life)
    {
        lock (_lock)
        {
            var trials = _records.GetValueOrDefault($"{life}")?.Trials ?? [];
            var effects = trials.Select(one => FindEffect(issue, life, one.Base)).OfType<string>().ToList();
            var kinds = effects.Select(effect => LifeViolations.Split(effect).Kind).ToHashSet(StringComparer.Ordinal);
            var tally = new Tally(trials.Count, effects.Count, trials.Count(one =>
                kinds.Overlaps(StepCourse.ListHarms(one.Candidate))
                    || FindEffect(issue, life, one.Candidate) is not null));

            // A bug whose fix is being proved was shown by the proof's first step.
            return tally is { Hits: > 0, BaseHits: 0 } && _proved.Any(one => one.Id == issue.Id)
                ? Ruling.Fails
                : VerdictTable.Decide(Observation.RacyViolation, tally, Listing.None);
        }
    }

    /// <summary>Rules on each violation and difference at the last step of a life.</summary>
    public List<LifeFinding> Decide(Life life)
    {
        lock (_lock)
            return _records.TryGetValue($"{life}", out var record) ? Excuse(Review(record).Findings) : [];
    }

    /// <summary>Returns the review of every step that was run, and all findings, those of short lives first.</summary>
    public (List<(Life Life, StepReview Review)> Steps, List<LifeFinding> Findings) DecideAll()
    {
        lock (_lock)
        {
            var steps = _records.Values.OrderBy(one => one.Life.Depth).Select(one => (one.Life, Review(one))).ToList();
            return (steps, Excuse(steps.SelectMany(step => step.Item2.Findings)));
        }
    }

    /// <summary>
    /// Checks whether a line's example shows its change; null if the example was not run. A line whose example is a
    /// request names only rewordings, which cannot show once the base has them.
    /// </summary>
    public bool? IsShown(ApprovalLine line)
    {
        lock (_lock)
        {
            return line.Protocol is not null ? true
                : !_records.TryGetValue(line.Example, out var record) ? null
                : Review(record).Findings.Any(one => one is { Ruling: not Ruling.Passes, Change: var change }
                    && line.Names(change.Direction, change.Subject, change.Item) && line.HasSameExample(change.Line));
        }
    }

    public static string? FindEffect(KnownIssue issue, Life life, LifeOutcome? side) =>
        side?[LifeOutcome.Violations].FirstOrDefault(violation => LifeBugs.Find([issue], life, violation) is not null);

    private List<LifeFinding> Excuse(IEnumerable<LifeFinding> findings)
    {
        var live = new Lazy<List<ApprovalLine>>(() => [.. approvals.Where(line => IsShown(line) == true)]);
        var harmful = new Lazy<ILookup<string, Life>>(() => _records.Values
            .Where(record => record.Trials is not []).Select(record => Review(record).SparesBase).OfType<LifeChange>()
            .DistinctBy(fork => (fork.Subject, string.Join(", ", fork.Life.Input)))
            .ToLookup(fork => fork.Subject, fork => fork.Life, StringComparer.Ordinal));
        return [.. findings.Select(one => one.Passes || one.Change.Direction == Direction.Broken ? one : one with
        {
            HarmsBaseIn = one.MayBeSafer ? FindHarm(one.Change.Life) : null,
            ApprovedBy = live.Value.Find(line => line.Names(one.Change.Direction, one.Change.Subject, one.Change.Item)),
        })];

        Life? FindHarm(Life life) => harmful.Value[StepComparison.NameSubject(life)]
            .FirstOrDefault(other => !other.Input.Except(life.Input, StringComparer.Ordinal).Any());
    }

    /// <summary>Reviews a step again only if it has new trials, or if what it depends on has changed.</summary>
    private StepReview Review(LifeRecord record)
    {
        // A guard case does not run the steps that only change a stopped node's files.
        var (life, earlier) = (record.Life, default(LifeRecord));
        for (var step = life.Parent; step is not null && earlier is null; step = step.Parent)
            earlier = step.IsStopped ? null : _records.GetValueOrDefault($"{step}");
        var before = earlier is null ? StepReview.Start : Review(earlier);
        var parent = earlier?.Life.Depth == life.Depth - 1 ? earlier : null;
        object inputs =
            (before, parent?.Keys, record.Trials.Count, record.CleanTrials, Bugs.Gone.Length, _shared.Count);
        if (record.Cached is var (cached, known) && known.Equals(inputs))
            return cached;
        var review = StepReview.Create(record, before, parent?.Keys, Bugs);
        var invariants = new LifeInvariants(record, review, Bugs, one => _shared.Contains((life.Fault?.Step.Name, one)))
        {
            Before = parent?.Trials ?? [],
        };
        review = review with { Findings = review.Findings.AddRange(invariants.List()) };
        record.Cached = (review, inputs);
        return review;
    }
}
