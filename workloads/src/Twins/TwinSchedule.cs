using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Derived;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// The order of the sequences. A protocol's own order depends only on the seed, so a difference is found, and approved,
/// by the same example whatever else is compared.
/// </summary>
internal sealed class TwinSchedule(IReadOnlyList<RequestTable> tables, ulong seed)
{
    /// <summary>Each draw of the rows as written has other values and another order.</summary>
    private const int PassesPerRound = 6;

    /// <summary>How many requests a protocol that the change touches gets for one of each other.</summary>
    private const int TouchedWeight = 10;

    private readonly Dictionary<RequestTable, (int Sent, int Planned)> _derived = [];

    public bool Derives { get; init; }

    public IReadOnlyCollection<string> Touched { get; init; } = [];

    /// <summary>The protocols that the paths of changed files name.</summary>
    public static List<string> FindTouched(IEnumerable<string> paths) =>
    [
        .. RequestTable.Protocols.Where(protocol => paths.Any(path =>
            path.Contains(protocol == RequestTable.Dynamo ? "dynamo" : protocol, StringComparison.OrdinalIgnoreCase))),
    ];

    /// <summary>Every row as it is written.</summary>
    public IEnumerable<RequestSequence> ListRequired() =>
        tables.SelectMany(table => RequestSequence.DrawPass([table], new SeededRandom(seed)));

    /// <summary>An endless mix of derived sequences and further draws, in which the protocols take turns.</summary>
    public IEnumerable<RequestSequence> ListFurther()
    {
        var turns = new PriorityQueue<(RequestTable, SeededRandom, Queue<RequestSequence>), double>();
        foreach (var table in tables.Where(table => table.Sections.Count > 0))
            turns.Enqueue((table, new SeededRandom(seed).Fork(), new Queue<RequestSequence>()), 0);
        while (turns.TryDequeue(out var turn, out var spent))
        {
            var (table, random, round) = turn;
            if (round.Count == 0)
                DrawRound(table, random).ForEach(round.Enqueue);
            var sequence = round.Dequeue();
            yield return sequence;
            var (sent, planned) = _derived[table];
            _derived[table] = (sent + (sequence.IsDerived ? 1 : 0), planned);

            // Redis has more operations than the other protocols together.
            var weight = (table.Protocol == RequestTable.Redis ? 3 : 1)
                * (Touched.Contains(table.Protocol) && sent < planned ? TouchedWeight : 1);
            turns.Enqueue(turn, spent + ((1.0 + sequence.Requests.Length) / weight));
        }
    }

    public IEnumerable<string> ListOmissions()
    {
        foreach (var table in tables.Where(_ => Derives))
        {
            if (!_derived.TryGetValue(table, out var count) || count.Sent < count.Planned)
            {
                var left = count.Sent == 0 ? "all" : $"{count.Planned - count.Sent} of {count.Planned}";
                yield return $"{table.Protocol}: {left} derived sequences, for lack of time";
            }
        }
    }

    /// <summary>The further draws are spread over the first half of the derived sequences.</summary>
    private List<RequestSequence> DrawRound(RequestTable table, SeededRandom random)
    {
        var derived = Derives ? Derivation.List(table, random) : [];
        var drawn = Enumerable.Range(0, PassesPerRound).SelectMany(_ => RequestSequence.DrawPass([table], random));
        _derived.TryAdd(table, (0, derived.Count));
        return [.. Spread([.. drawn], 0.5).Concat(Spread(derived, 1)).OrderBy(one => one.At).Select(one => one.Item)];

        static IEnumerable<(double At, RequestSequence Item)> Spread(List<RequestSequence> all, double length) =>
            all.Select((sequence, at) => (length * at / all.Count, sequence));
    }
}
