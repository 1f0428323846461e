using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>
/// The runs of a comparison so far, and what follows from them. Every violation of the candidate that is not accepted
/// must be decided, also one that appears only in a later run.
/// </summary>
/// <param name="repeat">How many runs the user asked for. With more than one, fixes are looked for too.</param>
/// <param name="fix">The cause that the candidate is meant to fix; null for none.</param>
internal sealed class PairedRuns(int repeat, SoughtCause? fix)
{
    /// <summary>A base that misses a trigger so often, and never reaches it, lacks something.</summary>
    private const int RunsToGiveUp = 5;

    private readonly List<RunSample> _candidate = [];
    private readonly List<RunSample> _base = [];
    private readonly List<Question> _questions = [];

    public IReadOnlyList<RunSample> Candidate => _candidate;

    public IReadOnlyList<RunSample> Base => _base;

    /// <summary>The signatures that the base has shown under other plans.</summary>
    public ImmutableHashSet<string> SharedElsewhere { get; init; } = [];

    /// <summary>A single run that began the comparison has no partner.</summary>
    public bool IsTurnOfBase => _base.Count < _candidate.Count - (repeat == 1 ? 1 : 0);

    public bool IsDone => !IsTurnOfBase
        && _candidate.Count >= repeat
        && (IsLast
            || _questions.Exists(question => question.Answer.Verdict == Verdict.Invalid)
            || fix?.Count(_candidate).Shown > 0
            || Open.All(IsOutOfReach));

    private bool IsLast => _base.Count >= Math.Max(repeat, DecisionRule.MaxPairs);

    private IEnumerable<Question> Open => _questions.Where(question => question.Answer.Verdict == Verdict.Unknown);

    /// <summary>Adds a run of the build whose turn it is.</summary>
    public void Add(RunSample run)
    {
        if (IsTurnOfBase)
        {
            _base.Add(run);
        }
        else
        {
            foreach (var symptom in run.Symptoms.Where(one => !one.IsAccepted && fix?.Matches(one) != true))
            {
                var cause = SoughtCause.Of(symptom);
                if (!_questions.Exists(question => question.Cause.Name == cause.Name))
                    _questions.Add(new Question(cause, _candidate.Count, symptom.IsConsequence));
            }

            _candidate.Add(run);
        }

        if (!IsTurnOfBase && _candidate.Count >= repeat)
            Decide(canWait: true);
    }

    /// <param name="interruption">Why no more runs were made although they were needed; null if none were.</param>
    public BuildComparison Conclude(string? interruption)
    {
        Decide(canWait: false);

        // Consequences are listed only where they decide the result.
        var worst = _questions.Where(one => !one.IsConsequence).Max(one => (Verdict?)one.Answer.Verdict);
        ImmutableArray<ComparedCause> causes =
        [
            .. _questions.Where(one => !one.IsConsequence || one.Answer.Verdict > (worst ?? Verdict.Valid))
                .Select(one => one.Answer with { Run = _candidate[one.FirstRun].Folder })
                .Concat(FindFixes())
                .OrderBy(cause => cause.Status),
        ];
        var (verdict, reason) = Judge(causes.FirstOrDefault(), interruption);
        return new BuildComparison(verdict, reason, causes);
    }

    private (Verdict Verdict, string Reason) Judge(ComparedCause? gravest, string? interruption) => gravest switch
    {
        { Status: CauseStatus.NotFixed } => (Verdict.Invalid, "not fixed"),
        { Verdict: Verdict.Invalid } => (Verdict.Invalid, "the candidate is worse than the base"),
        _ when _candidate.Exists(run => run.Verdict == Verdict.Invalid && run.Symptoms.All(one => one.IsAccepted)) =>
            (Verdict.Invalid, "a run is invalid without a cause that could be compared"),
        _ when interruption is not null && (Open.Any() || _base.Count < repeat) => (Verdict.Unknown, interruption),
        _ when Open.FirstOrDefault(IsOutOfReach) is { } open =>
            (Verdict.Unknown, $"the base does not reach {open.Cause.FindMissing(_base[^1]).First()}"),
        { Verdict: Verdict.Unknown } => (Verdict.Unknown, $"{_base.Count} pairs of runs are too few to decide"),
        { Status: CauseStatus.Fixed } when fix is not null => (Verdict.Valid, "fixed"),
        _ when !_candidate.Exists(run => run.IsConclusive) => (Verdict.Unknown, _questions.Count == 0
            ? "no run of the candidate was decided"
            : "a bug of both builds kept the plan from being tested"),
        null => (Verdict.Valid, "no violation was found, and no fix is proven"),
        { Status: CauseStatus.Fixed } => (Verdict.Valid, "fixed"),
        _ => (Verdict.Valid, "the base shows every cause too"),
    };

    private void Decide(bool canWait)
    {
        // One pair cannot tell a rare bug of the base from one that has become certain.
        foreach (var question in Open.Where(one => !canWait || _base.Count > 1 || IsSharedElsewhere(one)))
        {
            var sample = _candidate.Where((_, place) => place != question.FirstRun).ToList();
            question.Answer = DecisionRule.Compare(question.Cause, sample, _base, IsLast);
        }
    }

    private IEnumerable<ComparedCause> FindFixes() => fix is not null
        ? [DecisionRule.TestFix(fix, _candidate, _base)]
        : _base.SelectMany(run => run.Symptoms)
            .Where(symptom => repeat > 1 && !symptom.IsAccepted && !symptom.IsConsequence)
            .DistinctBy(symptom => symptom.Signature, StringComparer.Ordinal)
            .Select(symptom => DecisionRule.TestFix(SoughtCause.Of(symptom), _candidate, _base))
            .Where(cause => cause.Status == CauseStatus.Fixed);

    private bool IsSharedElsewhere(Question question) =>
        question.IsConsequence ? !SharedElsewhere.IsEmpty : SharedElsewhere.Contains(question.Cause.Name);

    private bool IsOutOfReach(Question question) => _base.Count >= RunsToGiveUp && !_base.Exists(question.Cause.Counts);

    private sealed record Question(SoughtCause Cause, int FirstRun, bool IsConsequence)
    {
        public ComparedCause Answer { get; set; } = new(Cause.Name, CauseStatus.Undecided, default, default);
    }
}
