using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The outcomes of one life on the base and candidate builds.</summary>
/// <param name="Base">Null if there is no base, or if it lacks an earlier step.</param>
internal sealed record LifeTrial(Life Life, LifeOutcome? Base, LifeOutcome Candidate, TrialKind Kind = TrialKind.First)
{
    public bool Differs => !Life.IsTimed && Base is { } old && old != Candidate
        && (old.HasCrashed != Candidate.HasCrashed
            || LifeOutcome.Fields.Any(DiffersIn));

    public bool IsStarved => Candidate.IsStarved || Base is { IsStarved: true };

    /// <summary>
    /// Whether the candidate may have written a damaged file anew, with the damage in it. A repair leaves it alone.
    /// </summary>
    public bool MayKeepDamage => Life.ListFaults().Find(fault => fault.Step.Edit?.Path is not null) is { } edit
        && (Life.ListPrefixes(edit.Depth).Count(life => life.Step.IsStart) > 1
            || Candidate[LifeOutcome.Leftovers].Count == 0
            || Candidate[LifeOutcome.Leftovers].Contains(LifeOutcome.ChangedByStart));

    /// <summary>What did not happen in a step that has missed its aim, or null. A new crash counts anyway.</summary>
    public string? Missed => Candidate.HasCrashed && Base is { HasCrashed: false }
        ? null
        : Base is { } old && IsUnreached(old) != IsUnreached(Candidate) ? "one build has a format that is not known"
        : Candidate[LifeOutcome.Missed].Concat(Base?[LifeOutcome.Missed] ?? Candidate[LifeOutcome.Missed])
            .FirstOrDefault();

    /// <summary>Whether a difference may be due to a void trial of either build. A new crash counts anyway.</summary>
    public bool IsVoid => Missed is not null || (Differs && (Candidate.IsVoid || Base!.IsVoid)
        && (!Candidate.HasCrashed || Base!.HasCrashed));

    /// <summary>Whether the candidate has a crash or a violation that no slow machine explains.</summary>
    public bool ShowsHarm =>
        Candidate.HasCrashed || Candidate[LifeOutcome.Violations].Any(found => found != LifeViolations.NotServing);

    public bool DiffersIn(string field) => !Life.IsTimed && !Base![field].SetEquals(Candidate[field])
        && !ListCompared(Base, field).ToHashSet(StringComparer.Ordinal).SetEquals(ListCompared(Candidate, field));

    /// <summary>Lists one side's facts, without those that could not be read on either build.</summary>
    public IEnumerable<string> ListCompared(LifeOutcome side, string field) => side[field].Where(fact => field switch
    {
        LifeOutcome.NotTested => false,
        LifeOutcome.Rows => !IsOff(BlindChecks.StoreRows),
        LifeOutcome.Registry => !IsOff(BlindChecks.StoreRows) && !IsOff(BlindChecks.Registry),
        LifeOutcome.Entries => !IsOff(BlindChecks.KeyEntries),

        // These facts name a position by the entry that is logged there.
        LifeOutcome.Keys or LifeOutcome.Report or LifeOutcome.Header when IsOff(BlindChecks.KeyEntries) =>
            !fact.Contains(" cutover: ", StringComparison.Ordinal)
            && !fact.StartsWith("index covers", StringComparison.Ordinal),
        _ => true,
    });

    private static bool IsUnreached(LifeOutcome side) => side[LifeOutcome.NotTested].Contains(LifeOutcome.Unreached);

    private bool IsOff(string check) =>
        Candidate[LifeOutcome.NotTested].Contains(check) || Base?[LifeOutcome.NotTested].Contains(check) == true;
}
