using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// Schedules pairs of racing requests, running each pair once before repeating any. Any client may send a race's next
/// request, so reads and writes reach different nodes. Not thread-safe.
/// </summary>
internal sealed class Rounds
{
    /// <summary>
    /// The maximum number of unfinished races waiting for a client to send their next request. Beyond it, the oldest is
    /// abandoned.
    /// </summary>
    private const int MaxIdle = 64;

    /// <summary>The number of races whose keys are read again at the end of the run.</summary>
    private const int FinalReadCount = 100;

    /// <summary>
    /// Selection weights for two kinds of racing pair: identical requests, which conflict most often, and requests with
    /// swapped keys, which are few.
    /// </summary>
    private const int SameKindWeight = 3, CrossedWeight = 4;

    /// <summary>On average, one race in this many is user-defined, if the user defined any.</summary>
    private const int AddedOneIn = 3;

    private readonly AddedPairs _added;
    private readonly CollisionTable _table;
    private readonly WorkloadTools _tools;
    private readonly List<CollisionPair> _deck;
    private readonly List<NameSet> _names;
    private readonly Dictionary<string, Round> _open = new(StringComparer.Ordinal);
    private readonly List<Round> _idle = [];
    private readonly List<Invocation> _reads = [];

    /// <summary>
    /// The number of racing request pairs still to run before any is repeated. They are at the front of <c>_deck</c>.
    /// </summary>
    private int _left;
    private int _begun;
    private int _finished;
    private int _nextAdded = AddedPairs.FirstNumber;

    public Rounds(
        MixedWorkload workload, WorkloadTools tools, ImmutableArray<Avoidance> avoid, ImmutableArray<RaceFile> races)
    {
        (_table, _tools) = (workload.Collisions!, tools);
        var pairs = CollisionPair.ListAll(workload, avoid, races);
        _added = new AddedPairs(pairs);
        pairs.RemoveAll(pair => pair.IsAdded);
        _deck = [.. pairs, .. pairs.SelectMany(pair => Enumerable.Repeat(pair, WeightOf(pair) - 1))];
        _left = pairs.Count;
        var unused = avoid.SelectMany(avoided => avoided.Names).Concat(_table.IllegalNames).ToList();
        _names = [.. EdgeCases.ListSets(unused).SelectMany(set => Enumerable.Repeat(set, set.Weight))];
    }

    public IEnumerable<Invocation> FinalReads => _reads;

    /// <summary>
    /// Returns the next operation of a race, which the caller must then send. Null if none suits this client.
    /// </summary>
    public Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        var place = _idle.FindIndex(round => round.IsAdmitted(admits));
        if (place < 0)
            return TryBegin(admits)?.Send(slot);
        var found = _idle[place];
        _idle.RemoveAt(place);
        return found.Send(slot);
    }

    public void Completed(Invocation invocation, Completion completion)
    {
        if (!_open.TryGetValue(invocation.Key!, out var round))
            return;
        round.Completed(invocation, completion);
        _idle.Remove(round);
        if (round.IsWaiting)
            return;
        if (round.IsOver)
            Finish(round);
        else
            _idle.Add(round);
        if (_idle.Count > MaxIdle)
            Finish(_idle[0]);
    }

    private static int WeightOf(CollisionPair pair) =>
        (pair.First.Request == pair.Second.Request ? SameKindWeight : 1) * (pair.Subject.IsCrossed ? CrossedWeight : 1);

    private Round? TryBegin(Func<RequestKind, bool> admits)
    {
        if (!_added.IsEmpty && _tools.Random.Next(AddedOneIn) == 0)
        {
            var number = _nextAdded++;
            return TryOpen(number, _added[number], admits);
        }

        if (_deck.Count == 0)
            return null;
        if (_left == 0)
            _left = _deck.Count;

        // A pair that this client may not begin stays for another, and does not hold up the rest.
        var place = _tools.Random.Next(_left);
        var pair = _deck[place];
        if (TryOpen(_begun, pair, admits) is not { } round)
            return null;
        _begun++;
        _left--;
        (_deck[place], _deck[_left]) = (_deck[_left], pair);
        return round;
    }

    private Round? TryOpen(int number, CollisionPair pair, Func<RequestKind, bool> admits)
    {
        var group = $"{_tools.Keys.Name(number)}-{pair.Subject.Name}";
        var round = new Round(group, pair, _tools.Random.Pick(_names), _table, _tools);
        return round.IsAdmitted(admits) ? _open[group] = round : null;
    }

    private void Finish(Round round)
    {
        _open.Remove(round.Group);
        _idle.Remove(round);
        if (round.LastRead is not { } read)
            return;
        if (_reads.Count < FinalReadCount)
            _reads.Add(read);
        else if (_tools.Random.Next(FinalReadCount + ++_finished) is < FinalReadCount and var place)
            _reads[place] = read;
    }
}
