using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Counts what a comparison of lives has checked, and says what it has not. It is thread-safe.</summary>
/// <param name="guards">All guard cases of the comparison.</param>
/// <param name="planned">The steps that the required lives take beyond tier 0.</param>
internal sealed class LifeCoverage(IReadOnlyList<GuardCase> guards, FeatureLives features, IEnumerable<Life> planned)
{
    private static readonly string[] Tiers =
    [
        "calls, restarts and faults after the rollout",
        "each call and restart in each phase",
        "each fault in each phase, retries, and overlapping calls",
        "each step with each feature of a state",
        "each step from each distinct state",
    ];

    private readonly SortedSet<string> _taken = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _lacking = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _unsupported = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _off = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();
    private readonly int _plannedWork = planned.Sum(Weigh);
    private int _equal, _decrypted, _longest, _cases, _skippedCases, _ruledOutCases, _starved, _work;

    public int Steps { get; private set; }

    /// <summary>The first tier of the search that is not finished.</summary>
    public int Tier { get; set; }

    /// <summary>The guard cases below which the result is unknown.</summary>
    public int MinCases { get; init; }

    /// <summary>Whether the nodes run in containers, which are too slow for most guard cases.</summary>
    public bool IsSlow { get; init; }

    /// <summary>Counts a step as progress at once, since a long life is checked only at its end.</summary>
    public void AddWork(Life step) => Interlocked.Add(ref _work, Weigh(step));

    /// <param name="passed">The trials from which their life may be extended.</param>
    public void AddSteps(List<LifeTrial> trials, List<LifeTrial> passed)
    {
        lock (_lock)
        {
            Steps += trials.Count;
            trials.ForEach(trial => features.Add(trial.Life, trial.Candidate));
            _equal += passed.Count(trial => !trial.Differs);
            _decrypted += trials.Count(trial => trial.Candidate.HasDecryptedValue);
            _off.UnionWith(trials.Where(one => !one.Life.IsDamaged)
                .SelectMany(one => one.Candidate[LifeOutcome.NotTested]));
            _off.Remove(LifeOutcome.Unreached);
            _starved += passed.Count(trial => trial.IsStarved);
            _longest = Math.Max(_longest, trials[^1].Life.Depth);
            _taken.UnionWith(trials.Where(one => !one.Candidate.IsUnsupported).Select(one => one.Life.Step.Name));
        }
    }

    public void AddCase(GuardCase guard, IReadOnlyList<LifeTrial> trials)
    {
        var last = trials[^1];
        lock (_lock)
        {
            _ruledOutCases += trials.Any(trial => trial.Candidate.RefusesAbsentMember) ? 1 : 0;
            _cases++;
            _skippedCases += last.Candidate.IsUnsupported ? 1 : 0;
            _lacking.UnionWith(last.Candidate.IsUnsupported ? [last.Candidate.Lacks ?? last.Life.Step.Name] : []);
        }
    }

    /// <summary>Notes a step of the search that the build does not implement.</summary>
    public void AddUnsupported(string step)
    {
        lock (_lock)
            _unsupported.Add(step);
    }

    /// <summary>Measures how much of tier 0 and of the guard cases is done.</summary>
    public WorkShare Measure()
    {
        lock (_lock)
        {
            var all = LifeExplorer.CountBasicSteps(_unsupported);
            var text = _cases == 0 && Tier == 0 ? WorkShare.Of(Math.Min(Steps, all), all, "basic steps").Text
                : _cases < guards.Count ? WorkShare.Of(_cases, guards.Count, "guard cases").Text
                : $"{Steps} steps of lives";
            var done = Math.Min(0.99, _work / (double)(all + _plannedWork));
            return new(Tier > 0 && _cases == guards.Count ? 1 : done, text);
        }
    }

    /// <param name="why">Says why the search has ended before its last tier.</param>
    /// <param name="isFull">Whether the comparison was meant to run all that is required, however long it took.</param>
    /// <param name="isLate">Whether a night's limit has ended it.</param>
    public TwinReport Summarize(TwinReport empty, string why, bool isFull, bool isLate)
    {
        var whyLeft = IsSlow
            ? "which are too slow in containers, among them all windows and the lawful operations on a cluster: "
                + "compare binaries to run all"
            : TwinReport.LateCases;
        string?[] left =
        [
            Tier < Tiers.Length ? $"the search of {Tiers[Tier]} is left unfinished, {why}" : null,
            _unsupported.Count > 0 ? $"the build lacks {string.Join(", ", _unsupported)}" : null,
            _off.Count > 0 ? $"{string.Join(", ", _off)}, whose format is not known" : null,
            _cases < guards.Count && MinCases < guards.Count ? $"{guards.Count - _cases} guard cases, {whyLeft}" : null,
            _skippedCases > 0
                ? $"{_skippedCases} guard cases need what the build or the driver lacks: {string.Join(", ", _lacking)}"
                : null,
            _ruledOutCases > 0
                ? $"the guards behind the addition of an absent member, which the build rules out ({_ruledOutCases} "
                    + "of the guard cases); its refusal was compared"
                : null,
        ];
        var kinds = LifeSteps.All.Count(step => _taken.Contains(step.Name));
        var done = $"{Steps} steps were checked in lives of up to {_longest}, with {kinds} of {LifeSteps.All.Length} "
            + $"kinds of step{(guards is [] ? "" : $" and {_cases - _skippedCases} of {guards.Count} guard cases")}"
            + (Tier == 0 ? "" : $". Covered: {string.Join("; ", Tiers.Take(Tier))}");
        var gap = Tier == 0 || !_taken.IsSupersetOf(["lead", "enable-raft", "old sidecar"])
            ? $"the shortest lives were not all run, only {Steps} steps"
            : _cases < MinCases ? $"only {_cases} of the {guards.Count} guard cases were run"
            : null;
        var advice = isLate ? "; give a larger --budget" : isFull ? "" : "; give the comparison two minutes or more";
        string?[] doubts =
        [
            gap is null ? null : gap + advice,
            _starved > 0 ? $"the machine was too busy to test {_starved} of the steps: try a quieter one" : null,
        ];
        return empty with
        {
            Protocols =
                isFull || _decrypted > 0 ? [new(LifeChange.Protocol, _equal, _decrypted, _taken.Count, [])] : [],
            Doubts = [.. doubts.OfType<string>()],
            NotCompared = [.. left.OfType<string>().Select(LifeChange.Label)],
            Notes = [LifeChange.Label(done)],
        };
    }

    /// <summary>Returns the processor time of a step, in those of a lone node. Voters also idle in elections.</summary>
    private static int Weigh(Life step) => step.Size.Nodes * (step.HasVoters ? 2 : 1);
}
