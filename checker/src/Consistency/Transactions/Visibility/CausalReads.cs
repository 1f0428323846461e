using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>
/// Finds reads that returned a different version than a write in the reader's causal past. To bound memory,
/// reachability is computed in bit sets for 512 writers at a time.
/// </summary>
internal sealed class CausalReads
{
    private const int Width = 8;
    private const int WritersAtOnce = Width * 64;
    private readonly ExternalReads _reads;
    private readonly VersionFacts _facts;
    private readonly KeyIndex _index;
    private readonly CheckBudget _budget;
    private readonly int[] _order;
    private readonly int[] _places;
    private readonly int[][] _sources;
    private readonly int[][] _external;
    private readonly ulong[] _follows;

    public CausalReads(KeyIndex index, ExternalReads reads, VersionFacts facts, bool[] committed, CheckBudget budget)
    {
        (_index, _reads, _facts, _budget) = (index, reads, facts, budget);
        budget.Reserve(committed.Length * (8L * Width + 100));
        _sources = [.. Enumerable.Range(0, committed.Length).Select(transaction => committed[transaction] ? reads.SourcesOf(transaction).Distinct().ToArray() : [])];
        _external = [.. Enumerable.Range(0, committed.Length).Select(transaction => committed[transaction] ? reads.Of(transaction).ToArray() : [])];
        _follows = new ulong[committed.Length * Width];
        _order = SourcesFirst(_sources);
        _places = new int[_order.Length];
        for (var place = 0; place < _order.Length; place++)
            _places[_order[place]] = place;
    }

    public IEnumerable<MissedWrite> FindMissed()
    {
        for (var from = 0; from < _order.Length; from += WritersAtOnce)
        {
            var writes = WritesFrom(from);
            Array.Clear(_follows);
            for (var place = from; place < _order.Length; place++)
            {
                var reader = _order[place];
                _budget.CountSteps(1 + _sources[reader].Length);
                Follow(reader, from);
                foreach (var read in _external[reader])
                {
                    if (!writes.TryGetValue(_reads.KeyOf(read), out var ofKey))
                        continue;
                    foreach (var (write, number) in ofKey)
                    {
                        if (IsSet(reader, number) && _facts.SourceOf(read) != write && !IsSourceCausallyAfter(read, number))
                            yield return new MissedWrite(reader, read, write);
                    }
                }
            }
        }
    }

    /// <summary>
    /// Returns the intermediate transactions on a shortest reads-from path from <c>later</c> back to <c>earlier</c>.
    /// </summary>
    public static List<int> Between(ExternalReads reads, int later, int earlier)
    {
        var cameFrom = new Dictionary<int, int> { [later] = later };
        var open = new Queue<int>([later]);
        while (open.TryDequeue(out var at) && at != earlier)
        {
            foreach (var source in reads.SourcesOf(at))
            {
                if (cameFrom.TryAdd(source, at))
                    open.Enqueue(source);
            }
        }

        var path = new List<int>();
        for (var at = cameFrom.GetValueOrDefault(earlier, later); at != later; at = cameFrom[at])
            path.Add(at);
        path.Reverse();
        return path;
    }

    /// <summary>Groups the writes of one batch of transactions by key, each with its writer's bit index.</summary>
    private Dictionary<int, List<(int Write, int Number)>> WritesFrom(int from)
    {
        var writes = new Dictionary<int, List<(int Write, int Number)>>();
        for (var number = 0; number < Math.Min(WritersAtOnce, _order.Length - from); number++)
        {
            foreach (var write in _reads.WritesOf(_order[from + number]))
            {
                if (!writes.TryGetValue(_reads.KeyOf(write), out var ofKey))
                    writes.Add(_reads.KeyOf(write), ofKey = []);
                ofKey.Add((write, number));
            }
        }

        return writes;
    }

    private void Follow(int reader, int from)
    {
        var mine = _follows.AsSpan(reader * Width, Width);
        foreach (var source in _sources[reader])
        {
            var theirs = _follows.AsSpan(source * Width, Width);
            for (var i = 0; i < Width; i++)
                mine[i] |= theirs[i];
            if (_places[source] - from is >= 0 and < WritersAtOnce and var number)
                mine[number / 64] |= 1UL << number;
        }
    }

    /// <summary>Sorts the transactions topologically, with writers before their readers.</summary>
    private static int[] SourcesFirst(int[][] sources)
    {
        var (order, isKnown) = (new List<int>(sources.Length), new bool[sources.Length]);
        var open = new Stack<(int Transaction, int Next)>();
        for (var root = 0; root < sources.Length; root++)
        {
            Enter(root);
            while (open.TryPop(out var at))
            {
                if (at.Next == sources[at.Transaction].Length)
                {
                    order.Add(at.Transaction);
                    continue;
                }

                open.Push(at with { Next = at.Next + 1 });
                Enter(sources[at.Transaction][at.Next]);
            }
        }

        return [.. order];

        void Enter(int transaction)
        {
            if (isKnown[transaction])
                return;
            isKnown[transaction] = true;
            open.Push((transaction, 0));
        }
    }

    private bool IsSet(int transaction, int number) => (_follows[(transaction * Width) + (number / 64)] >> number & 1) != 0;

    /// <summary>Checks whether the version that was read causally follows the given writer, and so is newer.</summary>
    private bool IsSourceCausallyAfter(int read, int number) => _facts.SourceOf(read) is >= 0 and var source && IsSet(_index.TransactionOf[source], number);
}
