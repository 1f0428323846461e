using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Series;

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

    public bool IsTurnOfBase => _base.Count < repeat
        ? _base.Count < _candidate.Count
        : Open.Any() && _base.Count < Math.Max(FirstBaseRuns, Pairs * (Open.All(IsRare) ? SearchFactor : 1));

    public bool IsWorse => _questions.Exists(question => question.Answer.Verdict == Verdict.Invalid);

    /// <summary>Whether an open question is about something that the candidate keeps showing.</summary>
    public bool SeemsWorse => Open.Any(question => _candidate.TrueForAll(question.Cause.IsShownBy)
        || DecisionRule.IsFarMoreFrequent(question.Answer.Candidate, question.Answer.Base));

    public bool IsDone => Interruption is not null || (_base.Count >= repeat
        && (IsLast || IsWorse || fix?.Count(_candidate).Shown > 0 || (Open.All(IsOutOfReach) && !NeedsTestedRun)));

    /// <summary>A single run that began the comparison has no partner.</summary>
    private int Pairs => _candidate.Count - (repeat == 1 ? 1 : 0);

    private bool IsLast => _base.Count >= Math.Max(repeat, DecisionRule.MaxPairs)
        && (Pairs >= DecisionRule.MaxPairs || _base.Count >= 2 * DecisionRule.MaxPairs);

    private bool IsTested => _candidate.Exists(run => run.IsConclusive);

    private bool NeedsTestedRun => !IsTested && !IsTestedElsewhere && repeat == 1 && _candidate.Count < RunsToTest;

    private IEnumerable<Question> Open => _questions.Where(question => question.Answer.Verdict == Verdict.Unknown);

    /// <summary>Adds a run of the build whose turn it is.</summary>
    public void Add(RunSample run)
    {
        if (IsTurnOfBase)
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
        foreach (var question in Open.Where(_ => _base.Count >= repeat))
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
                .Select(one => one.Answer with { Run = _candidate[one.FirstRun].Folder })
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
        _ when Interruption is not null && (Open.Any() || _base.Count < repeat) => (Verdict.Unknown, Interruption),
        _ when Open.FirstOrDefault(IsOutOfReach) is { } open =>
            (Verdict.Unknown, $"the base does not reach {open.Cause.FindMissing(_base[^1]).First()}"),
        { Verdict: Verdict.Unknown } =>
            (Verdict.Unknown, $"{_base.Count + _candidate.Count} runs are too few to decide"),
        _ when _candidate.Exists(run => run.HasHung) =>
            (Verdict.Unknown, "a node of the candidate hung when it was started"),
        null => (Verdict.Valid, "no violation was found, and no fix is proven"),
        { Status: CauseStatus.Fixed } => (Verdict.Valid, "fixed"),
        _ => (Verdict.Valid, "the candidate is no worse than the base"),
    };

    private ComparedCause Answer(Question question)
    {
        var (first, others) = (_candidate[question.FirstRun], _candidate.ToList());
        others.RemoveAt(question.FirstRun);
        var answer = DecisionRule.Compare(question.Cause, first, others, _base, group.Significance);
        if (answer.Verdict == Verdict.Invalid)
            answer = DecisionRule.Compare(question.Cause, first, others, _base, group.Significance / CountTests());
        var status = answer switch
        {
            { Status: not CauseStatus.Undecided } => answer.Status,
            { Base.Shown: > 0 } => IsLast ? CauseStatus.Shared : CauseStatus.Undecided,
            _ when question.Seen.IsAccepted && IsRare(question) => CauseStatus.Accepted,
            _ when IsListed(question) && IsOutOfReach(question) => CauseStatus.Accepted,
            _ when IsRare(question) && IsShownElsewhere(question) => CauseStatus.SharedElsewhere,
            _ => CauseStatus.Undecided,
        };
        return answer with { Status = status };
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

    private bool IsShownElsewhere(Question question) => group.IsShownElsewhere(question.Cause, this);

    private bool IsRare(Question question) => DecisionRule.IsRare(
        _candidate.Count(question.Cause.IsShownBy) - 1,
        _candidate.Count(question.Cause.Counts) - 1,
        question.Seen.IsAccepted);

    private bool IsOutOfReach(Question question) => _base.Count >= RunsToGiveUp && !_base.Exists(question.Cause.Counts);

    private sealed record Question(SoughtCause Cause, int FirstRun, Symptom Seen)
    {
        public ComparedCause Answer { get; set; } = new(Cause.Name, CauseStatus.Undecided, default, default);
    }
}
