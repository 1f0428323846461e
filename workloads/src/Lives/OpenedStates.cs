using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Continues the lives in which the base refuses or halts and the candidate goes on, since no other test has been in
/// that state. The base is no reference there, so the invariants judge. It is thread-safe.
/// </summary>
internal sealed class OpenedStates
{
    private const int MaxStates = 12, MaxOfOneRefusal = 3;

    /// <summary>The steps to take in such a state, and in how many forms each.</summary>
    private static readonly (string Step, int Forms)[] Attacks =
    [
        ("old sidecar", 3),
        ("old store", 1),
        ("delete sidecar", 1),
        ("delete store", 1),
        ("restart", 1),
        ("rotate-storage", 1),
    ];

    /// <summary>The shortest life that has opened each state, by the base's words and the phase.</summary>
    private readonly OrderedDictionary<(string Refusal, string State), Life> _opened = [];

    private readonly HashSet<(string Refusal, string State)> _attacked = [];
    private readonly HashSet<string> _passed = new(StringComparer.Ordinal);

    /// <summary>Notes a trial. Those of a life must come in the order of its steps.</summary>
    public void Add(LifeTrial trial)
    {
        var life = trial.Life;
        if (trial is not { Kind: TrialKind.First, Base: { IsUnsupported: false } old, IsVoid: false } || life.HasVoters
            || GoesOn(old) || !GoesOn(trial.Candidate) || trial.Candidate[LifeOutcome.Violations].Count > 0)
            return;
        lock (_opened)
        {
            // A base that has stopped at an earlier step opens nothing new.
            _passed.Add($"{life}");
            if (life.Parent?.ListPrefixes().Exists(one => _passed.Contains($"{one}")) == true)
                return;
            var state = $"{life.PhaseName} {life.Has(KeyVerb.RotateStorage)} {life.Fault?.Step.Name}";
            var key = ($"{new StepCourse(old)}", state);
            if (!_opened.TryGetValue(key, out var known) || life.Depth < known.Depth)
                _opened[key] = life;
        }
    }

    /// <summary>
    /// Lists the lives that attack the states, those with encrypted data and without damage first. A later call leaves
    /// out the states of an earlier one.
    /// </summary>
    public List<Life> ListLives()
    {
        lock (_opened)
        {
            return
            [
                .. _opened.OrderBy(one => (one.Value.IsDamaged, !one.Value.EncryptsStorage, one.Value.Depth))
                    .GroupBy(one => one.Key.Refusal, StringComparer.Ordinal)
                    .SelectMany(same => same.Take(MaxOfOneRefusal).Index()).OrderBy(one => one.Index).Take(MaxStates)
                    .Where(one => _attacked.Add(one.Item.Key)).SelectMany(one => Attack(one.Item.Value)),
            ];
        }
    }

    private static bool GoesOn(LifeOutcome side) =>
        new StepCourse(side).Runs && side is { IsRefused: false, IsUnsupported: false };

    /// <summary>Takes only steps that the search may take, so that the triggers of listed bugs cover them.</summary>
    private static IEnumerable<Life> Attack(Life opened)
    {
        var ready = opened.LeavesRegistrationOpen ? opened.Then("wait") : Write(opened);
        var offers = LifeOffers.List(ready, exit: null).OrderBy(one => one.Tier).ThenByDescending(one => one.Next.From)
            .DistinctBy(one => (one.Next.Step.Name, one.Detail)).ToLookup(one => one.Next.Step.Name, one => one.Next);
        return
            from attack in Attacks
            from next in offers[attack.Step].Take(attack.Forms)
            select next.Step.ChangesKeys ? Write(Write(next).Then("restart")) : Write(next);

        static Life Write(Life life) => life.IsWritten ? life : life.Then("write");
    }
}
