using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>
/// Hands the trials of lives to the rule. It runs nothing, so <c>judge</c> gets the same result from stored trials.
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
    private readonly IReadOnlyList<KnownIssue> _listed = bugs.Open;
    private readonly LifeMemory _memory = new();
    private readonly Lock _lock = new();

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

            _memory.Add(trial, Bugs);
            _records.TryAdd($"{life}", new(life));
            _records[$"{life}"].Add(trial);
            foreach (var issue in _byShortest[$"{life}"].Where(issue => !Fixes.ContainsKey(issue.Id)
                && FindEffect(issue, life, trial.Base) is not null && IsFixed(issue, CountFix(issue, life))))
            {
                Bugs = Bugs with { Gone = Bugs.Gone.Add(issue) };
                Fixes = Fixes.SetItem(issue.Id, trial);
            }
        }
    }

    /// <summary>Takes its excuses from an open bug that the candidate has not shown. Its fix still counts.</summary>
    public void Withdraw(string id)
    {
        lock (_lock)
            Bugs = Bugs with { Open = [.. Bugs.Open.Where(issue => issue.Id != id)] };
    }

    /// <summary>Returns the bug that would have excused a violation, had it not been withdrawn.</summary>
    public KnownIssue? FindWithdrawn(LifeChange change) =>
        LifeBugs.Find(_listed.Except(Bugs.Open), change.Life, change.Now);

    /// <summary>Checks whether a replay of a bug's shortest life may still prove that it is fixed.</summary>
    public bool MayProveFix(KnownIssue issue, Life life)
    {
        lock (_lock)
        {
            return !Fixes.ContainsKey(issue.Id)
                && CountFix(issue, life) is { Candidate.Shown: > 0, Base.Shown: 0 } found && Rule.NeedsTrial(found);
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
    /// Checks whether a line's example shows its change; null if the example was not run. If the example is a request,
    /// <see cref="ApprovedChanges"/> withdraws the line once it has expired.
    /// </summary>
    public bool? IsShown(ApprovalLine line)
    {
        lock (_lock)
        {
            return line.Protocol is not null ? true
                : !_records.TryGetValue(line.Example, out var record) ? null
                : line.IsShownBy([.. Review(record).Findings
                    .Where(one => !one.IsDismissed).SelectMany(one => one.Change.ListForms()).Select(one => one.Line)]);
        }
    }

    public static string? FindEffect(KnownIssue issue, Life life, LifeOutcome? side) =>
        side?[LifeOutcome.Violations].FirstOrDefault(violation => LifeBugs.Find([issue], life, violation) is not null);

    /// <summary>
    /// Counts a fix as the reverse of a new bug: only the base must show it in its shortest life, again and again. An
    /// exit with another text is no fix.
    /// </summary>
    private TriedFinding CountFix(KnownIssue issue, Life life)
    {
        var trials = _records.GetValueOrDefault($"{life}")?.Trials ?? [];
        var effects = trials.Select(one => FindEffect(issue, life, one.Base)).OfType<string>().ToList();
        var kinds = effects.Select(effect => LifeViolations.Split(effect).Kind).ToHashSet(StringComparer.Ordinal);
        return new(Severity.Outage, EvidenceThreshold.Step, new(effects.Count, trials.Count), Tally.Count(trials, one =>
            kinds.Overlaps(StepCourse.ListHarms(one.Candidate)) || FindEffect(issue, life, one.Candidate) is not null));
    }

    /// <summary>A bug whose fix is being proved was shown by the proof's first step.</summary>
    private bool IsFixed(KnownIssue issue, TriedFinding reversed) => reversed.Base is { Shown: 0 }
        && (Rule.Decide(reversed) == Ruling.Worse || _proved.Any(one => one.Id == issue.Id));

    private List<LifeFinding> Excuse(IEnumerable<LifeFinding> findings)
    {
        var live = new Lazy<List<ApprovalLine>>(() => [.. approvals.Where(line => IsShown(line) == true)]);
        var harmful = new Lazy<ILookup<string, Life>>(() => _records.Values
            .Where(record => record.Trials is not []).Select(record => Review(record).SparesBase).OfType<LifeChange>()
            .DistinctBy(fork => (fork.Subject, string.Join(", ", fork.Life.Input)))
            .ToLookup(fork => fork.Subject, fork => fork.Life, StringComparer.Ordinal));
        return [.. findings.Select(one => one.Passes || one.Change.Direction == Direction.Broken ? one : Explain(one))];

        LifeFinding Explain(LifeFinding one)
        {
            var change = Array.Find(one.Change.ListForms(), form => live.Value.Exists(form.IsNamedBy)) ?? one.Change;
            return one with
            {
                Change = change,
                HarmsBaseIn = one.MayBeSafer ? FindHarm(change.Life) : null,
                ApprovedBy = live.Value.Find(change.IsNamedBy),
            };
        }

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
        object inputs = (before, parent?.Keys, record.Trials.Count, record.CleanTrials, Bugs, _memory.Version);
        if (record.Cached is var (cached, known) && known.Equals(inputs))
            return cached;
        var review = StepReview.Create(record, before, parent?.Keys, Bugs, _memory);
        var invariants = new LifeInvariants(record, review, Bugs, _memory) { Before = parent?.Trials ?? [] };
        review = review with { Findings = review.Findings.AddRange(invariants.List()) };
        record.Cached = (review, inputs);
        return review;
    }
}
