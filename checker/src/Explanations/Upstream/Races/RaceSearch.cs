using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>
/// Finds the races that explain the violations of one key, from its first wrong reply on. Most races do no harm, and
/// those excuse nothing. Checking ends only where the race left a state that its operations cannot account for.
/// </summary>
internal sealed class RaceSearch(KeyLog log, KeyHistory history)
{
    /// <summary>Each try runs a checker. Beyond these limits the violation stays.</summary>
    private const int MaxRepairs = 16, MaxTries = 8;

    private readonly RaceEffects _effects = new(log);

    /// <summary>Why the races of a mechanism were not used.</summary>
    public List<(RaceReason Reason, string Why)> Declined { get; } = [];

    public List<RaceRepair> Run()
    {
        var repairs = new List<RaceRepair>();
        if (log.HasUnsentValue())
            return repairs;
        var races = new RaceFinder(log).Find().FindAll(race => IsConfirmed(race.Reason, race.Missed, race.Unaware));
        if (races.Count == 0 && !log.Requests.Any(request => request.IsLate))
            return repairs;
        while (repairs is not [.., { End: not null }] && repairs.Count < MaxRepairs
            && history.FindFirstWrong() is { } invocation
            && log.All.OperationsOn(log.Key).FirstOrDefault(one => one.Invocation.Index == invocation.Index)
                is { } wrong
            && FindRepair(races, wrong) is { } repair)
        {
            repairs.Add(repair);
        }

        return repairs;
    }

    /// <summary>A late commit was only possibly missed, so the other races come first, and then the latest.</summary>
    private RaceRepair? FindRepair(List<Race> races, Attempt wrong)
    {
        var isStored = _effects.ShowsOnlyStoredValues(wrong);
        var earlier = races
            .Where(race => _effects.BeginOf(race) < wrong.Completion.Index)
            .Where(race => isStored || race.Reason == RaceReason.LongerName)
            .Reverse()
            .OrderBy(race => race.Reason == RaceReason.LateCommit)
            .ToList();
        if (earlier.Find(race => _effects.HasDamaged(race) && _effects.Reaches(race, wrong)) is { } damaging)
            return End(damaging);
        foreach (var race in earlier.DistinctBy(race => (race.Missed, race.Unaware)).Take(MaxTries))
        {
            if (history.TryDoubt([.. log.SendersOf(race.Missed), .. log.SendersOf(race.Unaware)]) is { } doubted)
                return new RaceRepair(race.Reason, log.Key, doubted);
        }

        // The commands of other workloads are so simple that a late commit cannot mix their effects in other ways.
        var mixing = earlier.Find(race =>
            (RedisKeys.AreNamedBy(wrong) || race.Reason == RaceReason.LongerName) && _effects.Reaches(race, wrong));
        if (mixing is { Reason: not RaceReason.LateCommit })
            return End(mixing);
        var isTorn = isStored
            && _effects.FindCommitsWithin(wrong).Any(late => IsConfirmed(RaceReason.LateCommit, late));
        if (isTorn && history.TryDoubt([wrong]) is { } reader)
            return new RaceRepair(RaceReason.LateCommit, log.Key, reader);
        return mixing is null ? null : End(mixing);
    }

    private RaceRepair End(Race race) => new(race.Reason, log.Key, [], _effects.BeginOf(race));

    private bool IsConfirmed(RaceReason reason, params ReadOnlySpan<LoggedRequest> requests)
    {
        foreach (var request in requests)
        {
            if (log.All.Replay.GroupOf(request).IsConfirmed(request, out var why))
                continue;
            Declined.Add((reason, why));
            return false;
        }

        return true;
    }
}
