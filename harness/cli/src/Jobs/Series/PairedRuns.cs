using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Collects one plan's runs on the candidate and base builds, and decides whether the candidate regressed. Every
/// unaccepted violation in any run needs a decision. An accepted known issue passes unless it got worse.
/// </summary>
/// <param name="repeat">The requested number of runs. Above one, fixes are detected too.</param>
/// <param name="fix">The cause that the candidate is meant to fix; null for none.</param>
internal sealed class PairedRuns(ComparisonGroup group, int repeat, SoughtCause? fix)
{
    public const int MaxPairs = 20;

    /// <summary>
    /// The number of base build runs after which a failure's triggering condition counts as unreachable, if no run
    /// reached it.
    /// </summary>
    private const int RunsToGiveUp = 5;

    /// <summary>
    /// The initial number of runs on the base build. A single run cannot tell whether a formerly rare bug now occurs
    /// every time.
    /// </summary>
    private const int FirstBaseRuns = 2;

    /// <summary>
    /// The number of base runs per candidate run for a rare failure. One occurrence on the base shows that it is not
    /// new.
    /// </summary>
    private const int SearchFactor = 3;

    /// <summary>
    /// The maximum number of times the candidate build is run to obtain one run with no inconclusive check.
    /// </summary>
    private const int RunsToTest = 3;

    /// <summary>Reruns for a failure stop after this many candidate runs without a recurrence.</summary>
    private const int RunsToRecur = 6;

    private const int MaxListedDetails = 5;

    private readonly List<RunSample> _candidate = [];
    private readonly List<RunSample> _base = [];
    private readonly List<CauseUnderTest> _questions = [];

    public IReadOnlyList<RunSample> Candidate => _candidate;

    public IReadOnlyList<RunSample> Base => _base;

    /// <summary>Whether other runs of the campaign cover the first run's inconclusive checks.</summary>
    public bool IsTestedElsewhere { get; set; }

    /// <summary>The reason that the comparison was cut short; null if it was not.</summary>
    public string? Interruption { get; set; }

    /// <summary>The duration of the first run.</summary>
    public double Seconds { get; init; }

    /// <summary>An external program used with both builds, which the tested change may have modified.</summary>
    public string? SharedProgram { get; set; }

    /// <summary>Whether a cause that is not accepted is still undecided.</summary>
    public bool HasNewCause => Open.Any(question => !question.Seen.IsAccepted);

    public bool IsTurnOfBase => LacksRepeats
        ? _base.Count < _candidate.Count
        : Open.Any() && _base.Count < Math.Max(FirstBaseRuns, Pairs * (Open.All(IsRare) ? SearchFactor : 1));

    public bool IsWorse => _questions.Exists(question => question.Answer.Verdict == Verdict.Invalid);

    /// <summary>Whether an undecided cause occurs in every candidate run, or far more often than on the base.</summary>
    public bool SeemsWorse => Open.Any(question => _candidate.TrueForAll(question.Cause.IsShownBy)
        || Rule.IsFarMoreFrequent(question.Answer.Candidate, question.Answer.Base));

    public bool IsDone => Interruption is not null || (!LacksRepeats
        && (HasReachedRunLimit || IsWorse || fix?.Count(_candidate).Shown > 0 || (Open.All(IsGivenUp) && !NeedsTestedRun)));

    /// <summary>Whether the comparison has ended with every cause decided.</summary>
    public bool IsDecided => IsDone && !Open.Any();

    private bool LacksRepeats => repeat > 1 && _base.Count < repeat;

    /// <summary>
    /// The number of candidate runs to match with base runs. Without <c>--repeat</c>, the initial run is excluded.
    /// </summary>
    private int Pairs => _candidate.Count - (repeat == 1 ? 1 : 0);

    private bool HasReachedRunLimit => _base.Count >= Math.Max(repeat, MaxPairs)
        && (Pairs >= MaxPairs || _base.Count >= 2 * MaxPairs);

    private bool IsTested => _candidate.Exists(run => run.IsConclusive);

    private bool NeedsTestedRun => !IsTested && !IsTestedElsewhere && repeat == 1 && _candidate.Count < RunsToTest
        && _candidate.TrueForAll(run => run.LastingDoubt is null);

    private IEnumerable<CauseUnderTest> Open => _questions.Where(question => question.Answer.Verdict == Verdict.Unknown);

    /// <summary>
    /// Checks whether an idle job may start a build's next run early. The candidate waits for the base build's first
    /// run, which often decides the comparison.
    /// </summary>
    public bool MayRunAhead(bool isBase) => !LacksRepeats && Open.Any() && isBase == (_base.Count <= Pairs);

    /// <summary>
    /// Lists the undecided, unaccepted causes that every candidate run shows, and whose trigger the base has reached.
    /// </summary>
    public IEnumerable<SoughtCause> ListLikelyNewCauses() => Open.Where(question => !question.Seen.IsAccepted)
        .Select(question => question.Cause)
        .Where(cause => _candidate.TrueForAll(cause.IsShownBy) && _base.Exists(cause.Counts));

    public void Add(RunSample run, bool isBase)
    {
        if (isBase)
        {
            _base.Add(run);
            return;
        }

        foreach (var once in _questions.Where(one => one.Answer.Ruling == Ruling.Once && one.Cause.IsShownBy(run)))
            once.Answer = once.Answer with { Status = CauseStatus.Undecided };

        // Extra runs would keep turning up rare known issues.
        var asked = run.Symptoms.Where(one => !one.IsAccepted || (_candidate.Count < repeat && !one.IsConsequence));
        foreach (var symptom in asked.Where(one => fix?.Matches(one) != true))
        {
            var cause = SoughtCause.Of(symptom);
            if (!_questions.Exists(other => other.Cause.Name == cause.Name
                && (other.Seen.Known ?? other.Seen.Step) == (symptom.Known ?? symptom.Step)))
                _questions.Add(new CauseUnderTest(cause, _candidate.Count, symptom));
        }

        _candidate.Add(run);
    }

    /// <summary>Re-evaluates the undecided causes against the runs so far.</summary>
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
                .Select(one => one.Answer with
                {
                    Run = _candidate[one.FirstRun].Folder,
                    Known = one.Seen.Known,
                    Step = one.Seen.Known is null ? one.Seen.Step : null,
                    IsGrave = _candidate.Concat(_base).Any(one.Cause.IsGraveIn),
                })
                .Concat(FindFixes())
                .OrderBy(cause => cause.Status),
        ];
        var (verdict, reason) = DecideVerdict(causes.FirstOrDefault());
        if (verdict != Verdict.Valid || IsTested || fix is not null)
            return new BuildComparison(verdict, reason, causes);
        reason = _questions.Count == 0
            ? "no run of the candidate was decided"
            : "the candidate is no worse, but none of its runs decided every check";
        return new BuildComparison(Verdict.Unknown, reason, causes) { Untested = true };
    }

    private (Verdict Verdict, string Reason) DecideVerdict(ComparedCause? gravest) => gravest switch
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
        { Status: CauseStatus.SeenOnce } =>
            (Verdict.Valid, "the candidate gave a wrong answer once, and neither build has given it since"),
        { Status: CauseStatus.Fixed } when !IsTested =>
            (Verdict.Valid, "fixed, but every run left a check unknown, so CI will exit with 2"),
        { Status: CauseStatus.Fixed } => (Verdict.Valid, "fixed"),
        _ => (Verdict.Valid, "the candidate is no worse than the base"),
    };

    private ComparedCause Answer(CauseUnderTest question)
    {
        var answer = Compare(question, group.Significance);
        if (answer.Verdict == Verdict.Invalid)
            answer = Compare(question, group.Significance / CountTests());
        return answer.Verdict != Verdict.Invalid && MayComeFromSharedProgram(question)
            ? answer with { Status = CauseStatus.Undecided }
            : answer;
    }

    private ComparedCause Compare(CauseUnderTest question, double significance)
    {
        var (cause, first, repeats) = (question.Cause, _candidate[question.FirstRun], _candidate.ToList());
        repeats.RemoveAt(question.FirstRun);
        var others = group.ListOtherRuns(this);
        var severity = _candidate.Any(cause.IsGraveIn) ? Severity.Grave
            : question.Seen.IsWrongAnswer ? Severity.WrongAnswer
            : Severity.Outage;
        var threshold = EvidenceThreshold.Run with { Significance = significance, QuietTrials = RunsToRecur - 1 };
        return ComparedCause.Of(cause.Name, new(severity, threshold, cause.Count(repeats), cause.Count(_base))
        {
            First = cause.Count([first]),
            IsListed = IsListed(question),
            Elsewhere = cause.Count(others) with { Runs = others.Count },
            ExceedsEveryBaseRun = cause.ListFindingCounts(repeats is [] ? [first] : repeats) is [var least, ..]
                && cause.ListFindingCounts(_base) is [.., var most] && least > most,
        });
    }

    /// <summary>Rules on a fix as on a new bug of the base. It is called once, after all runs.</summary>
    private ComparedCause TestFix(SoughtCause cause)
    {
        var (ours, theirs) = (cause.Count(_candidate), cause.Count(_base));
        var status = ours.Shown > 0 ? CauseStatus.NotFixed
            : Rule.Decide(new(Severity.Outage, EvidenceThreshold.Run, theirs, ours)) == Ruling.Worse ? CauseStatus.Fixed
            : CauseStatus.Undecided;
        return new(cause.Name, status, ours, theirs);
    }

    /// <summary>
    /// Counts the tests for the Bonferroni correction. Symptoms that occur in exactly the same runs count once. A
    /// symptom that occurs in every run and is no regression does not count.
    /// </summary>
    private int CountTests() => (
        from question in _questions
        let shown = _candidate.Concat(_base).Select(question.Cause.IsShownBy).ToList()
        where question.Answer.Verdict != Verdict.Valid || shown.Contains(item: false)
        select string.Concat(shown)).Distinct(StringComparer.Ordinal).Count();

    private IEnumerable<ComparedCause> FindFixes() => fix is not null
        ? [TestFix(fix)]
        : _base.SelectMany(run => run.Symptoms)
            .Where(symptom => repeat > 1 && !symptom.IsAccepted && !symptom.IsConsequence)
            .DistinctBy(symptom => symptom.Identity.Appearance, StringComparer.Ordinal)
            .Select(one => TestFix(SoughtCause.Of(one)) with { Step = one.Step })
            .Where(cause => cause.Status == CauseStatus.Fixed);

    /// <summary>
    /// Checks whether known issues explain a symptom. If the symptom is a count of findings, they must explain every
    /// symptom of that run.
    /// </summary>
    private bool IsListed(CauseUnderTest question) => question.Seen.IsCount
        ? _candidate[question.FirstRun].Symptoms.All(symptom => symptom.IsAccepted)
        : question.Seen.IsAccepted;

    private bool MayComeFromSharedProgram(CauseUnderTest question) =>
        SharedProgram is not null && !question.Seen.IsAccepted && _base.Exists(question.Cause.IsShownBy);

    private bool IsShownElsewhere(CauseUnderTest question) => group.ListOtherRuns(this).Exists(question.Cause.IsShownBy);

    private int CountRecurrences(CauseUnderTest question) => _candidate.Count(question.Cause.IsShownBy) - 1;

    /// <summary>
    /// Checks whether to stop rerunning the plan for a failure. The failure then stays undecided, unless the base build
    /// shows it under another plan.
    /// </summary>
    private bool IsGivenUp(CauseUnderTest question) => IsOutOfReach(question) || MayComeFromSharedProgram(question)
        || (CountRecurrences(question) == 0 && _candidate.Count > RunsToRecur);

    private bool IsRare(CauseUnderTest question) => Rule.IsRare(
        new(CountRecurrences(question), _candidate.Count(question.Cause.Counts) - 1), question.Seen.IsAccepted);

    private bool IsOutOfReach(CauseUnderTest question) => _base.Count >= RunsToGiveUp && !_base.Exists(question.Cause.Counts);

    private sealed record CauseUnderTest(SoughtCause Cause, int FirstRun, Symptom Seen)
    {
        public ComparedCause Answer { get; set; } = new(Cause.Name, CauseStatus.Undecided, default, default);
    }
}
