using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Decides what the trials of lives mean. It runs nothing, so <c>judge</c> gets the same result from stored trials.
/// </summary>
/// <remarks>Only the trials with a violation or a difference, and the repeats, are kept. It is thread-safe.</remarks>
/// <param name="fails">Returns whether a difference fails the comparison, given the approved changes.</param>
internal sealed class LifeFindings(LifeBugs bugs, Func<TwinDifference, bool> fails)
{
    private readonly OrderedDictionary<string, List<LifeTrial>> _trials = new(StringComparer.Ordinal);
    private readonly List<LifeTrial> _examples = [];
    private readonly Dictionary<string, LifeChange> _fixes = new(StringComparer.Ordinal);
    private readonly ImmutableArray<KnownIssue> _proved = [.. bugs.Gone];
    private readonly Lock _lock = new();

    public LifeBugs Bugs { get; private set; } = bugs;

    /// <summary>Writes the disks and logs of a finding, and returns the name of their folder; null for none.</summary>
    public Func<LifeTrial, string?> KeepFiles { get; init; } = _ => null;

    public void Add(LifeTrial trial)
    {
        lock (_lock)
        {
            var (name, life) = ($"{trial.Life}", trial.Life);
            if (trial.Kind == TrialKind.Example)
                _examples.Add(trial);
            else if (_trials.TryGetValue(name, out var earlier))
                earlier.Add(trial);
            else if (trial.Kind != TrialKind.First || trial.Differs
                || trial.Candidate[LifeOutcome.Violations].Count > 0)
                _trials.Add(name, [trial]);
            if (trial.Base is null || !trial.Differs)
                return;
            foreach (var issue in Bugs.ListTriggered(life).Where(issue => !_fixes.ContainsKey(issue.Id)
                && LifeBugs.ListShortest([issue]).Any(shortest => $"{shortest}" == name)
                && DecideFix(issue, life) == Ruling.Fails).ToList())
            {
                Bugs = Bugs with { Gone = Bugs.Gone.Add(issue) };
                _fixes[issue.Id] =
                    new(trial, LifeOutcome.Violations, FindEffect(issue, life, trial.Base) ?? "", IsAdded: false);
            }
        }
    }

    /// <summary>
    /// Tests a fix as the reverse of a new bug: only the base must show it in its shortest life, again and again.
    /// <see cref="Ruling.Fails"/> means that the candidate has fixed it.
    /// </summary>
    public Ruling DecideFix(KnownIssue issue, Life life)
    {
        lock (_lock)
        {
            var trials = _trials.GetValueOrDefault($"{life}", []);
            var tally = new Tally(trials.Count, Count(one => one.Base), Count(one => one.Candidate));

            // A bug whose fix is being proved was shown by the proof's first step.
            return tally is { Hits: > 0, BaseHits: 0 } && _proved.Contains(issue)
                ? Ruling.Fails
                : VerdictTable.Decide(Observation.RacyViolation, tally, Listing.None);

            int Count(Func<LifeTrial, LifeOutcome?> side) =>
                trials.Count(one => FindEffect(issue, life, side(one)) is not null);
        }
    }

    /// <summary>Rules on each violation and difference that a life has shown, the most harmful first.</summary>
    public List<(LifeChange Change, Ruling Ruling)> Decide(Life life)
    {
        lock (_lock)
        {
            var trials = _trials.GetValueOrDefault($"{life}", []);
            var isOfFix = trials.Distinct().ToDictionary(trial => trial, IsOutcomeOfFix);
            return
            [
                .. trials.SelectMany(ListChanges).DistinctBy(one => (one.Field, one.Fact, one.IsAdded))
                    .OrderBy(one => one.IsViolation ? LifeViolations.Rank(one.Fact) : int.MaxValue)
                    .Select(change => Decide(change, change.Count(trials), isOfFix[change.Trial])),
            ];
        }
    }

    /// <summary>Finds a finding again in a shorter or plainer life; null if that life does not show it.</summary>
    public static LifeChange? FindAgain(LifeChange change, LifeTrial trial) => ListChanges(trial)
        .Select(one => one with { Returns = change.Returns })
        .FirstOrDefault(one => (one with { Returns = null }).Kind == (change with { Returns = null }).Kind
            && (!one.IsViolation || change.Returns is not null || trial.Base?[one.Field].Contains(one.Fact) != true)
            && one.Describe().Approval == change.Describe().Approval);

    /// <summary>Describes a finding by the plainest life that has shown it, with its picture and its files.</summary>
    public TwinDifference Illustrate(LifeChange change)
    {
        lock (_lock)
        {
            var shown = _examples.Select(trial => FindAgain(change, trial))
                .LastOrDefault(one => one is not null && (change.Returns is null || IsReturn(one))) ?? change;
            var steps = shown.Trial.Life.ListPrefixes().Select(life => life.Depth == shown.Trial.Life.Depth
                ? shown.Trial
                : _examples.FindLast(trial => $"{trial.Life}" == $"{life}")).ToList();
            return shown.Describe() with
            {
                Frames = steps.Contains(null) ? [] : [.. steps.Select(trial => Draw(trial!))],
                EvidenceFolder = KeepFiles(shown.Trial),
            };

            bool IsReturn(LifeChange one) => LifeBugs.Find(Bugs.Closed, one.Trial.Life, one.Fact)?.Id == change.Returns;
        }
    }

    /// <summary>Adds one difference for each cause to a report, with what is left undecided or is tolerated.</summary>
    public TwinReport AddTo(TwinReport report)
    {
        var all =
            _trials.Values.SelectMany(trials => Decide(trials[0].Life)).ToLookup(one => one.Ruling, one => one.Change);
        var failing = all[Ruling.Fails].DistinctBy(one => $"{one.Trial.Life}").ToList();
        var ended = failing.Select(one => $"{one.Trial.Life}").ToHashSet(StringComparer.Ordinal);
        var failed = failing.Where(
            one => one.Trial.Life.Parent?.ListPrefixes().Exists(life => ended.Contains($"{life}")) != true)
            .DistinctBy(one => one.Kind).Select(Illustrate).ToList();
        var allowed = all[Ruling.Allowed].Select(one => one.Describe()).DistinctBy(one => one.Approval).ToList();
        var fixes = _fixes.Where(one => !failed.Exists(back => back.Returns == one.Key))
            .Select(one => one.Value.Describe() with { Fixes = one.Key, Wrong = null });
        var open = all[Ruling.Unknown].Concat(all[Ruling.NeedsReplay]).Select(one => one.Describe())
            .Where(one => failed is [] && fails(one)).DistinctBy(one => one.Cause).ToList();
        var passed = all[Ruling.Passes].OrderBy(one => one.Trial.Life.Depth).ToList();
        return report with
        {
            Differences =
            [
                .. failed.Concat(allowed).Concat(fixes)
                    .OrderBy(one => one.Requests.Length).ThenBy(one => one.Cause, StringComparer.Ordinal),
            ],
            Doubts = report.Doubts.AddRange(open.Select(one =>
                $"{one.Cause}, in too few replays to be sure, after: {string.Join("; ", one.Requests)}")),
            HasUnconfirmed = open.Count > 0,
            NotCompared = report.NotCompared.AddRange(ListVarying(passed).Select(Label)),
            Notes = report.Notes.AddRange(ListNotes(passed).Select(Label)),
        };
    }

    public static string Label(string line) => $"{LifeChange.Protocol}: {line}";

    private static string? FindEffect(KnownIssue issue, Life life, LifeOutcome? side) =>
        side?[LifeOutcome.Violations].FirstOrDefault(violation => LifeBugs.Find([issue], life, violation) is not null);

    private static IEnumerable<LifeChange> ListChanges(LifeTrial trial) => trial.Candidate[LifeOutcome.Violations]
        .Select(violation => new LifeChange(trial, LifeOutcome.Violations, violation, IsAdded: true))
        .Concat(trial.Kind == TrialKind.Rested ? [] : LifeChange.ListDifferences(trial));

    private static LifeFrame Draw(LifeTrial trial) =>
        new(trial.Life.Describe().Last().Split(". ", 2)[1], trial.Base?.ToSide(), trial.Candidate.ToSide());

    private (LifeChange, Ruling) Decide(LifeChange change, Tally tally, bool isOfFix)
    {
        var (life, listed) = (change.Trial.Life, FindOpen(change));
        if (!change.IsViolation)
        {
            var excuse = isOfFix || Bugs.IsCorrected(change) ? Listing.OfFix
                : tally.BaseHits > 0 || fails(change.Describe()) ? Listing.None
                : Listing.Approved;
            return (change, VerdictTable.Decide(Observation.StepChange, tally, excuse));
        }

        // A fix lets a life go further than the base's, where it may meet another open bug.
        var closed = listed.Listing == Listing.Open ? null : LifeBugs.Find(Bugs.Closed, life, change.Fact);
        var listing = closed is not null ? Listing.Fixed
            : listed.Listing == Listing.Open && isOfFix ? Listing.OfFix
            : listed.Listing;
        var isRacy =
            change.Fact == LifeViolations.NotServing || (closed is null && (listed.Id is not null || IsInBase()));
        var observation = isRacy ? Observation.RacyViolation : Observation.Violation;
        return (change with { Returns = closed?.Id }, VerdictTable.Decide(observation, tally, listing));

        // The base has shown it after the same fault in another life, so an unlisted race may cause it.
        bool IsInBase() => tally.BaseHits == 0 && _trials.Values.SelectMany(trials => trials).Any(trial =>
            trial.Life.Fault?.Step.Name == life.Fault?.Step.Name
            && trial.Base?[change.Field].Contains(change.Fact) == true
            && trial.Candidate[change.Field].Contains(change.Fact)
            && LifeBugs.Find(Bugs.Open, trial.Life, change.Fact) is null);
    }

    private (string? Id, Listing Listing) FindOpen(LifeChange change)
    {
        if (change.IsViolation && LifeBugs.Find(Bugs.Open, change.Trial.Life, change.Fact) is { } issue)
            return (issue.Id, Listing.Open);
        var id = change.Trial.Candidate.Errors
            .Where(error => change.IsExit && change.Fact.EndsWith(error.Signature, StringComparison.Ordinal))
            .Select(error => KnownExits.FindSimilar(error, Bugs.Open)).FirstOrDefault(found => found is not null);
        return (id, id is null ? Listing.None : Listing.OpenElsewhere);
    }

    private bool IsOutcomeOfFix(LifeTrial trial) => Bugs.IsOutcomeOfFix(
        trial, trial.Life.ListPrefixes().SkipLast(1).SelectMany(life => _trials.GetValueOrDefault($"{life}", [])));

    private IEnumerable<string> ListVarying(List<LifeChange> passed) => passed
        .Where(one => _trials[$"{one.Trial.Life}"].Exists(trial => trial.Kind != TrialKind.First)
            && one.Count(_trials[$"{one.Trial.Life}"]) is var tally
            && (tally.Hits < tally.Trials || tally.BaseHits % tally.Trials > 0))
        .DistinctBy(one => one.Field)
        .Select(one => $"{one.Field} after {one.Trial.Life}: it did not repeat, or the base varies too");

    private IEnumerable<string> ListNotes(List<LifeChange> passed)
    {
        var violations =
            passed.Where(one => one.IsViolation).Select(one => (Change: one, Open: FindOpen(one))).ToList();
        var unlisted = violations.Where(one => one.Open.Listing != Listing.Open
            && one.Change.Count(_trials[$"{one.Change.Trial.Life}"]).BaseHits > 0).Select(one => one.Change).ToList();
        foreach (var one in unlisted.DistinctBy(one => one.Fact))
            yield return $"not listed, but also in the base: {LifeViolations.Describe(one.Fact)} ({one.Trial.Life})";
        var known = violations.ExceptBy(unlisted, one => one.Change).Select(one => one.Open.Id).OfType<string>();
        if (known.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList() is [_, ..] ids)
            yield return $"known bugs seen: {string.Join(", ", ids)}";
    }
}
