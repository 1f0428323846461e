using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// The runs of a comparison so far, and what follows from them. Every violation of the candidate that is not accepted
/// must be decided, also one that appears only in a later run. What is accepted passes unless it is worse.
/// </summary>
/// <param name="group">The comparisons of the same command.</param>
/// <param name="repeat">How many runs the user asked for. With more than one, fixes are looked for too.</param>
/// <param name="fix">The cause that the candidate is meant to fix; null for none.</param>
internal sealed class PairedRuns(ComparisonGroup group, int repeat, SoughtCause? fix)
{
    /// <summary>A base that misses a trigger so often, and never reaches it, lacks something.</summary>
    private const int RunsToGiveUp = 5;

    /// <summary>One run cannot tell a rare bug of the base from one that has become certain.</summary>
    private const int FirstBaseRuns = 2;

    /// <summary>One sighting on the base settles a rare cause, so it then runs this many times as often.</summary>
    private const int SearchFactor = 3;

    /// <summary>How many runs the candidate gets to decide every check.</summary>
    private const int RunsToTest = 3;

    /// <summary>A cause that the candidate has not shown again in so many runs will hardly be proven new.</summary>
    private const int RunsToRecur = 6, LateRunsToRecur = 2;

    /// <summary>The parts of the budget after which runs go only to what the candidate keeps showing.</summary>
    private const double AcceptedShare = 0.1, OtherShare = 0.3;

    private const int MaxListedDetails = 5;

    private readonly List<RunSample> _candidate = [];
    private readonly List<RunSample> _base = [];
    private readonly List<Question> _questions = [];

    public IReadOnlyList<RunSample> Candidate => _candidate;

    public IReadOnlyList<RunSample> Base => _base;

    /// <summary>Whether other runs of the campaign decide the checks that the first run left open.</summary>
    public bool IsTestedElsewhere { get; set; }

    /// <summary>Why no more runs can be made; null while they can.</summary>
    public string? Interruption { get; set; }

    /// <summary>How long the first run took.</summary>
    public double Seconds { get; init; }

    /// <summary>A program that the runs of both builds start, and that may be part of the change.</summary>
    public string? SharedProgram { get; set; }

    /// <summary>Whether a cause that is not accepted is still undecided.</summary>
    public bool HasNewCause => Open.Any(question => !question.Seen.IsAccepted);

    public bool IsTurnOfBase => LacksRepeats
        ? _base.Count < _candidate.Count
        : Open.Any() && _base.Count < Math.Max(
            Open.All(question => question.Seen.IsAccepted) ? 1 : FirstBaseRuns,
            Pairs * (Open.All(IsRare) ? SearchFactor : 1));

    public bool IsWorse => _questions.Exists(question => question.Answer.Verdict == Verdict.Invalid);

    /// <summary>Whether an open question is about something that the candidate keeps showing.</summary>
    public bool SeemsWorse => Open.Any(question => _candidate.TrueForAll(question.Cause.IsShownBy)
        || DecisionRule.IsFarMoreFrequent(question.Answer.Candidate, question.Answer.Base));

    public bool IsDone => Interruption is not null || (!LacksRepeats
        && (IsLast || IsWorse || fix?.Count(_candidate).Shown > 0 || (Open.All(IsGivenUp) && !NeedsTestedRun)));

    /// <summary>Whether it is done with no question left open.</summary>
    public bool IsDecided => IsDone && !Open.Any();

    private bool LacksRepeats => repeat > 1 && _base.Count < repeat;

    /// <summary>A single run that began the comparison has no partner.</summary>
    private int Pairs => _candidate.Count - (repeat == 1 ? 1 : 0);

    private bool IsLast => _base.Count >= Math.Max(repeat, DecisionRule.MaxPairs)
        && (Pairs >= DecisionRule.MaxPairs || _base.Count >= 2 * DecisionRule.MaxPairs);

    private bool IsTested => _candidate.Exists(run => run.IsConclusive);

    private bool NeedsTestedRun => !IsTested && !IsTestedElsewhere && repeat == 1 && _candidate.Count < RunsToTest
        && _candidate.TrueForAll(run => run.LastingDoubt is null);

    private IEnumerable<Question> Open => _questions.Where(question => question.Answer.Verdict == Verdict.Unknown);

    /// <summary>
    /// Whether a build may run beside the one whose turn it is. The base's first run often suffices, so the candidate
    /// waits for it while there is time.
    /// </summary>
    public bool MayRunAhead(bool isBase) => !LacksRepeats && Open.Any()
        && (isBase ? _base.Count <= Pairs : _base.Count + (Open.Any(IsLate) ? 1 : 0) > Pairs);

    public void Add(RunSample run, bool isBase)
    {
        if (isBase)
        {
            _base.Add(run);
            return;
        }

        // Extra runs would keep turning up rare known issues.
        var asked = run.Symptoms.Where(one => !one.IsAccepted || (_candidate.Count < repeat && !one.IsConsequence));
        foreach (var symptom in asked.Where(one => fix?.Matches(one) != true))
        {
            var cause = SoughtCause.Of(symptom);
            if (!_questions.Exists(other => (other.Cause.Name, other.Seen.Known) == (cause.Name, symptom.Known)))
                _questions.Add(new Question(cause, _candidate.Count, symptom));
        }

        _candidate.Add(run);
    }

    /// <summary>Answers the questions that the runs so far decide.</summary>
    public void Decide()
    {
        foreach (var question in Open.Where(_ => !LacksRepeats))
        {
            if (_base.Count >= FirstBaseRuns || question.Seen.IsAccepted || IsShownElsewhere(question))
                question.Answer = Answer(question);
        }
    }

    public BuildComparison Conclude()
    {
        foreach (var question in Open)
            question.Answer = Answer(question);

        // Consequences and counts are listed only where they decide the result.
        var isDetail = _questions.ToLookup(one => one.Seen.IsConsequence || one.Seen.IsCount);
        var worst = isDetail[false].Max(one => (Verdict?)one.Answer.Verdict) ?? Verdict.Valid;
        var details = isDetail[true].Where(one => one.Answer.Verdict > worst)
            .OrderByDescending(one => (one.Answer.Verdict, one.Seen.Findings))
            .Take(MaxListedDetails);
        ImmutableArray<ComparedCause> causes =
        [
            .. isDetail[false].Concat(details)
                .Select(one => one.Answer with { Run = _candidate[one.FirstRun].Folder, Known = one.Seen.Known })
                .Concat(FindFixes())
                .OrderBy(cause => cause.Status),
        ];
        var (verdict, reason) = Judge(causes.FirstOrDefault());
        if (verdict != Verdict.Valid || IsTested || fix is not null)
            return new BuildComparison(verdict, reason, causes);
        reason = _questions.Count == 0
            ? "no run of the candidate was decided"
            : "the candidate is no worse, but none of its runs decided every check";
        return new BuildComparison(Verdict.Unknown, reason, causes) { Untested = true };
    }

    private (Verdict Verdict, string Reason) Judge(ComparedCause? gravest) => gravest switch
    {
        { Status: CauseStatus.NotFixed } => (Verdict.Invalid, "not fixed"),
        { Verdict: Verdict.Invalid } => (Verdict.Invalid, "the candidate is worse than the base"),
        _ when _candidate.Exists(run => run.Verdict == Verdict.Invalid && run.Symptoms.All(one => one.IsAccepted)) =>
            (Verdict.Invalid, "a run is invalid without a cause that could be compared"),
        _ when Interruption is not null && (Open.Any() || LacksRepeats) => (Verdict.Unknown, Interruption),
        _ when Open.Any(MayComeFromSharedProgram) => (Verdict.Unknown,
            $"both builds were tested with the same {SharedProgram}, so the change may have caused what both show"),
        _ when Open.FirstOrDefault(IsOutOfReach) is { } open =>
            (Verdict.Unknown, $"the base does not reach {open.Cause.FindMissing(_base[^1]).First()}"),
        _ when Open.Any() && Open.All(question => CountRecurrences(question) == 0) =>
            (Verdict.Unknown, "the candidate showed a violation once, and neither build has shown it since"),
        { Verdict: Verdict.Unknown } =>
            (Verdict.Unknown, $"{_base.Count + _candidate.Count} runs are too few to decide"),
        _ when _candidate.Find(run => run.LastingDoubt is not null) is { } run =>
            (Verdict.Unknown, $"a run of the candidate is unknown: {run.LastingDoubt}"),
        null => (Verdict.Valid, "no violation was found, and no fix is proven"),
        { Status: CauseStatus.Fixed } when !IsTested =>
            (Verdict.Valid, "fixed, but every run left a check unknown, so CI will exit with 2"),
        { Status: CauseStatus.Fixed } => (Verdict.Valid, "fixed"),
        _ => (Verdict.Valid, "the candidate is no worse than the base"),
    };

    private ComparedCause Answer(Question question)
    {
        var (first, others) = (_candidate[question.FirstRun], _candidate.ToList());
        others.RemoveAt(question.FirstRun);
        var answer = Compare(group.Significance);
        if (answer.Verdict == Verdict.Invalid)
            answer = Compare(group.Significance / CountTests());
        if (answer.Verdict != Verdict.Invalid && MayComeFromSharedProgram(question))
            return answer with { Status = CauseStatus.Undecided };
        if (answer.Status != CauseStatus.Undecided)
            return answer;
        var isFading = IsLate(question) && !KeepsShowing(question);
        if (answer.Base.Shown > 0)
            return IsLast || isFading ? answer with { Status = CauseStatus.Shared } : answer;

        var isRare = isFading || IsRare(question);
        var otherRuns = group.ListOtherRuns(this);
        if (question.Cause.MeasureDamage(otherRuns) is [.., var most] && (isRare || IsKnownAlike(question, most)))
        {
            var rate = question.Cause.Count(otherRuns) with { Runs = otherRuns.Count + answer.Base.Runs };
            return answer with { Status = CauseStatus.SharedElsewhere, Base = rate };
        }

        return (question.Seen.IsAccepted && isRare)
            || (IsListed(question) && (IsOutOfReach(question) || IsStrayEffect(question, [.. otherRuns, .. _base])))
            ? answer with { Status = CauseStatus.Accepted }
            : answer;

        ComparedCause Compare(double significance) =>
            DecisionRule.Compare(question.Cause, first, others, _base, significance, IsListed(question));
    }

    /// <summary>
    /// How many chances the runs had to blame the candidate. Symptoms that show in the same runs are one chance, and
    /// one that all runs show alike is none.
    /// </summary>
    private int CountTests() => (
        from question in _questions
        let shown = _candidate.Concat(_base).Select(question.Cause.IsShownBy).ToList()
        where question.Answer.Verdict != Verdict.Valid || shown.Contains(item: false)
        select string.Concat(shown)).Distinct(StringComparer.Ordinal).Count();

    private IEnumerable<ComparedCause> FindFixes() => fix is not null
        ? [DecisionRule.TestFix(fix, _candidate, _base)]
        : _base.SelectMany(run => run.Symptoms)
            .Where(symptom => repeat > 1 && !symptom.IsAccepted && !symptom.IsConsequence)
            .DistinctBy(symptom => symptom.Signature, StringComparer.Ordinal)
            .Select(symptom => DecisionRule.TestFix(SoughtCause.Of(symptom), _candidate, _base))
            .Where(cause => cause.Status == CauseStatus.Fixed);

    /// <summary>Whether known issues vouch for it. A count may belong to any cause of its run.</summary>
    private bool IsListed(Question question) => question.Seen.IsCount
        ? _candidate[question.FirstRun].Symptoms.All(symptom => symptom.IsAccepted)
        : question.Seen.IsAccepted;

    private bool MayComeFromSharedProgram(Question question) =>
        SharedProgram is not null && !question.Seen.IsAccepted && _base.Exists(question.Cause.IsShownBy);

    private bool IsShownElsewhere(Question question) => group.ListOtherRuns(this).Exists(question.Cause.IsShownBy);

    /// <summary>Whether it is a known issue, with not far more findings than the base has shown of it.</summary>
    private bool IsKnownAlike(Question question, int findingsOfBase) => IsListed(question)
        && !DecisionRule.IsFarMoreDamage(question.Cause.Count(_candidate).Findings, findingsOfBase, isListed: true);

    /// <summary>
    /// Chance decides which workloads a race hits. A few findings of known issues that the base has shown are not
    /// pursued if its stored results have them, or once time is short, unless they have already recurred.
    /// </summary>
    private bool IsStrayEffect(Question question, List<RunSample> baseRuns) =>
        !question.Seen.EffectOf.IsEmpty && CountRecurrences(question) == 0
        && IsKnownAlike(question, findingsOfBase: 0)
        && question.Seen.EffectOf.All(issue => baseRuns.Exists(
            run => (run.IsStored || IsLate(question)) && run.Symptoms.Any(one => one.Known == issue)));

    private int CountRecurrences(Question question) => _candidate.Count(question.Cause.IsShownBy) - 1;

    /// <summary>Whether two of three other runs showed it again, or none has been made yet.</summary>
    private bool KeepsShowing(Question question) => 3 * CountRecurrences(question) >= 2 * (_candidate.Count - 1);

    /// <summary>Whether another run would end after the part of the budget that such a question may use.</summary>
    private bool IsLate(Question question) =>
        group.Elapsed + Seconds > group.Budget * (question.Seen.IsAccepted ? AcceptedShare : OtherShare);

    /// <summary>Whether it gets no more runs. It stays undecided, unless the base shows it under another plan.</summary>
    private bool IsGivenUp(Question question) => IsOutOfReach(question) || MayComeFromSharedProgram(question)
        || (CountRecurrences(question) == 0 && _candidate.Count > (IsLate(question) ? LateRunsToRecur : RunsToRecur));

    private bool IsRare(Question question) => DecisionRule.IsRare(
        CountRecurrences(question),
        _candidate.Count(question.Cause.Counts) - 1,
        question.Seen.IsAccepted);

    private bool IsOutOfReach(Question question) => _base.Count >= RunsToGiveUp && !_base.Exists(question.Cause.Counts);

    private sealed record Question(SoughtCause Cause, int FirstRun, Symptom Seen)
    {
        public ComparedCause Answer { get; set; } = new(Cause.Name, CauseStatus.Undecided, default, default);
    }
}
