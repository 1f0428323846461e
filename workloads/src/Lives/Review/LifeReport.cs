using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Turns the findings of lives into a report with one entry for each violation or change.</summary>
/// <param name="empty">The comparison's settings, which say whether an unapproved change fails.</param>
internal sealed class LifeReport(LifeFindings findings, TwinReport empty, ImmutableArray<ApprovalLine> approvals)
{
    /// <summary>The result is unknown if more than one in this many steps could not be compared.</summary>
    private const int MaxUncomparedShare = 4;

    /// <summary>One defect can fail hundreds of lives, more than the next night could repeat.</summary>
    private const int MaxFailedLives = 50;

    /// <summary>Writes the disks and logs of a finding, and returns the name of their folder; null for none.</summary>
    public Func<LifeTrial, string?> KeepFiles { get; init; } = _ => null;

    /// <summary>Checks whether a finding fails the comparison once it is confirmed.</summary>
    public bool Fails(LifeFinding finding) =>
        !finding.Passes && (!empty.AllowsChanges || finding.Change.Objection is not null);

    public bool IsProven(LifeFinding finding) => finding.IsConfirmed && Fails(finding);

    /// <summary>Finds a violation again in a shorter or plainer life; null if that life does not show it.</summary>
    public LifeChange? FindAgain(LifeChange change, LifeTrial trial) => trial.Candidate[LifeOutcome.Violations]
        .Select(violation => LifeChange.OfViolation(trial, violation))
        .Where(one => change.IsViolation && FactChanges.Generalize(one.Now) == FactChanges.Generalize(change.Now))
        .Where(one => change.Returns is null
            ? trial.Base is null ? LifeBugs.Find(findings.Bugs.Open, one.Life, one.Now) is null : !one.IsIn(trial.Base)
            : LifeBugs.Find(findings.Bugs.Closed, one.Life, one.Now)?.Id == change.Returns)
        .Select(one => one with { Returns = change.Returns }).FirstOrDefault();

    /// <summary>Describes a failure by the plainest life that has shown it, with its picture and its files.</summary>
    public TwinDifference Illustrate(LifeChange change)
    {
        var examples = findings.ListExamples();
        var shown = examples.Select(trial => FindAgain(change, trial)).LastOrDefault(one => one is not null) ?? change;
        var steps = shown.Life.ListPrefixes().Select(life => life.Depth == shown.Life.Depth
            ? shown.Trial
            : examples.FindLast(trial => $"{trial.Life}" == $"{life}")).ToList();
        var first = FirstDifference.Describe(
            steps.Zip(shown.Life.ListPrefixes(), (trial, life) => trial ?? findings.FindTrial(life)));
        var described = ChangeText.Describe(shown);
        var like = findings.FindWithdrawn(change)?.Id is { } id
            ? $"It is like {id}, which is unconfirmed on this build: try repro {id}."
            : null;
        return described with
        {
            Evidence = [.. new[] { like, first }.OfType<string>(), .. described.Evidence],
            Approval = change.Direction == Direction.Broken ? null : $"{change.Line}",
            Frames = steps.Contains(null) ? [] : [.. steps.Select(trial => Draw(trial!))],
            EvidenceFolder = KeepFiles(shown.Trial),
        };
    }

    /// <summary>Adds the entries to a summary of the lives, with what is undecided or was not compared.</summary>
    public TwinReport AddTo(TwinReport summary)
    {
        var (steps, all) = findings.DecideAll();
        var (broken, entries) = (ListBroken(all).ConvertAll(Illustrate), ListChanges(all));
        var fixes = findings.Fixes.Where(fix => !broken.Exists(back => back.Returns == fix.Key)).Select(DescribeFix);

        // A failure that is not confirmed is a doubt, unless one that is at least as bad has decided the result.
        var (isBroken, isRed) = (broken is not [], all.Exists(IsProven));
        var open = all.Where(one => Fails(one) && !(one.Change.Direction == Direction.Broken ? isBroken : isRed))
            .DistinctBy(one => one.Change.Entry).ToList();

        // The base cannot be compared after a step that it lacks, however good the candidate is.
        var skipped = steps.Count(step => step.Review is { IsCompared: false, Fork: not { Direction: Direction.New } });
        string[] uncompared = skipped == 0
            ? []
            : [$"{skipped} of {steps.Count} steps, in which only invariants were checked after a difference"];
        var isBlind = summary.Doubts.IsEmpty && skipped * MaxUncomparedShare > steps.Count;
        var expired = approvals.Where(line => findings.IsShown(line) == false);
        var failed = all.Where(Fails).GroupBy(one => one.Change.Entry, one => $"{one.Change.Life}")
            .SelectMany(same => same.Index()).OrderBy(one => one.Index).Select(one => one.Item);
        return summary with
        {
            Differences = [.. broken, .. entries, .. fixes],
            Doubts =
            [
                .. summary.Doubts,
                .. open.Select(DescribeDoubt),
                .. Label(isBlind ? [$"over a quarter was not compared: {uncompared[0]}"] : []),
            ],
            HasUnconfirmed = open is not [],
            HasOpenHarm = open.Exists(one => !ExitTable.MayBeExcused(one.Trials.Severity)),
            NotCompared = [.. summary.NotCompared, .. Label([.. uncompared, .. ListLeftOut(steps, all)])],
            Notes = [.. summary.Notes, .. Label(ListNotes(all))],
            ExpiredExamples = [.. expired.Select(line => line.Key)],
            FailedLives = [.. failed.Distinct(StringComparer.Ordinal).Take(MaxFailedLives)],
        };
    }

    private static IEnumerable<string> Label(IEnumerable<string> lines) => lines.Select(LifeChange.Label);

    private static bool IsProvenBroken(LifeFinding finding) =>
        finding is { IsConfirmed: true, Change.Direction: Direction.Broken };

    /// <summary>
    /// Lists each proven violation once, the worst first. A later step of the same life counts only if it does worse
    /// harm. So does an unconfirmed violation that chance cannot explain, lest an outage hide a reused nonce.
    /// </summary>
    private static List<LifeChange> ListBroken(List<LifeFinding> all)
    {
        var proven = all.Where(IsProvenBroken).Select(one => one.Change).ToList();
        if (proven is [])
            return [];
        var worst = proven.Min(change => change.Rank);
        var candidates = proven.Concat(all
            .Where(one => one is { IsFirm: true, Trials.MustRecur: false, Change.IsViolation: true })
            .Select(one => one.Change).Where(change => change.Rank.CompareTo(worst) < 0));
        var listed = new List<LifeChange>();
        foreach (var change in candidates.OrderBy(change => (change.Rank, change.Life.Depth)))
        {
            var lives = change.Life.ListPrefixes().ConvertAll(life => $"{life}");
            if (!listed.Exists(one => one.Entry == change.Entry || lives.Contains($"{one.Life}")))
                listed.Add(change);
        }

        return listed;
    }

    private static string DescribeDoubt(LifeFinding finding) => $"{ChangeText.Describe(finding.Change).Cause}, "
        + (finding.Ruling == Ruling.Once ? "once and in no replay" : "in too few replays to be sure")
        + $", after: {string.Join("; ", finding.Change.Life.Describe())}";

    private static LifeFrame Draw(LifeTrial trial) =>
        new(trial.Life.Describe().Last().Split(". ", 2)[1], trial.Base?.ToSide(), trial.Candidate.ToSide());

    private static IEnumerable<string> ListLeftOut(List<(Life Life, StepReview Review)> steps, List<LifeFinding> all)
    {
        var missed = steps.Where(step => step.Review.Missed is not null)
            .GroupBy(step => step.Review.Missed, step => step.Life, StringComparer.Ordinal)
            .Select(same => $"{TextLayout.Count(same.Count(), "case")} in which {same.Key}, such as: {same.First()}");
        var varying = all.Where(one => one is { IsDismissed: true, Trials.Candidate: { Runs: > 1 } ours }
                && (ours.Shown < ours.Runs || one.Trials.Base?.Shown % ours.Runs > 0))
            .DistinctBy(one => $"{one.Change.Life}").Count();
        return varying == 0
            ? missed
            : missed.Append($"{TextLayout.Count(varying, "difference")} that did not repeat, or that the base has too");
    }

    /// <summary>Lists one entry for each change. One in a life that is broken is only an effect of that.</summary>
    private IEnumerable<TwinDifference> ListChanges(List<LifeFinding> all)
    {
        var proven = all.Where(IsProvenBroken).Select(one => one.Change.Entry).ToHashSet(StringComparer.Ordinal);
        var ended = all.Where(one => one.IsFirm && proven.Contains(one.Change.Entry))
            .Select(one => $"{one.Change.Life}").ToHashSet(StringComparer.Ordinal);
        var changes = all.FindAll(one => one is { IsFirm: true, Change.Direction: not Direction.Broken }
            && (ended.Count == 0 || !one.Change.Life.ListPrefixes().Exists(life => ended.Contains($"{life}"))));
        var isRed = changes.Exists(IsProven);
        return
            from same in changes.GroupBy(one => (one.Change.Entry, one.NeedsNoApproval, one.Passes, Fails(one)))
            let entry = same.ToList()
            where IsListed(entry)
            select Describe(entry, changes) with { IsUnconfirmed = !isRed && Fails(entry[0]) };

        // All that has shown in every trial and needs an approval is listed, so that one run finds it all.
        // The base fails in streaks too, so the candidate is safer only if that is confirmed, or a fix explains it.
        bool IsListed(List<LifeFinding> entry) => entry[0] switch
        {
            { Passes: false } first => Fails(first) || entry.Exists(one => one.IsConfirmed),
            { ApprovedBy: not null } or { Change.Direction: Direction.New } => true,
            _ => entry.Exists(one => one.IsConfirmed || one.Change.Fixes is not null),
        };
    }

    /// <summary>Describes the findings of one change, by the steadiest of them that has the shortest life.</summary>
    private TwinDifference Describe(List<LifeFinding> entry, List<LifeFinding> all)
    {
        var first = entry.MinBy(one => (!one.IsConfirmed, !one.IsSteady))!;
        var change = first.Change;
        var items = entry.Select(one => one.Change.Reported?.Item ?? one.Change.Item).Distinct(StringComparer.Ordinal);
        var described = (Fails(first) ? Illustrate(change) : ChangeText.Describe(change)) with { Items = [.. items] };
        if (first.NeedsNoApproval)
        {
            var excuse = change.Fixes is { } id ? $"the fix of {id} explains it"
                : first.HarmsBaseIn is { } life ? $"the same input harms only the base, in {life}"
                : null;
            return described with { Excuse = excuse, Wrong = null, Evidence = [], Reproduction = null };
        }

        // A change that already has a line keeps that line's example.
        var known = all.Find(one => one.ApprovedBy is not null && one.Change.Entry == change.Entry)?.ApprovedBy;
        return described with
        {
            Approval = $"{entry.Aggregate(known ?? change.Line, (line, one) => line.With(one.Change.Line))}",
            IsApproved = first.ApprovedBy is not null,
        };
    }

    private TwinDifference DescribeFix(KeyValuePair<string, LifeTrial> fix)
    {
        var (id, trial) = fix;
        var effect = LifeFindings.FindEffect(findings.Bugs.Gone.First(issue => issue.Id == id), trial.Life, trial.Base);
        return ChangeText.DescribeFix(id, trial, effect!);
    }

    private IEnumerable<string> ListNotes(List<LifeFinding> all)
    {
        var passed = all.Where(one => one is { IsDismissed: true, Change.IsViolation: true })
            .Select(one => (one.Change, IsInBase: one.Trials.Base?.Shown > 0,
                Open: LifeInvariants.FindOpen(one.Change, findings.Bugs)))
            .ToLookup(one => one is { IsInBase: true, Open.IsInThisLife: false });
        foreach (var change in passed[true].Select(one => one.Change).DistinctBy(change => change.Now))
            yield return $"not listed, but also in the base: {LifeViolations.Describe(change.Now)} ({change.Life})";
        if (ListIds(passed[false].Select(one => one.Open.Id)) is not "" and var known)
            yield return $"known bugs seen: {known}";
        var ahead = all.Where(one => one.IsAhead);
        if (ListIds(ahead.Select(one => LifeInvariants.FindOpen(one.Change, findings.Bugs).Id)) is not "" and var met)
            yield return $"where it goes further than the base, the {empty.Candidate} build meets {met}";

        static string ListIds(IEnumerable<string?> ids) =>
            string.Join(", ", ids.OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }
}
