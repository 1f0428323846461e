using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>A list of requests that one client sends in order, within a private namespace.</summary>
internal sealed record RequestSequence(RequestTable Table, ImmutableArray<Request> Requests)
{
    private const int DrawnRows = 20;

    /// <summary>The reads of the final contents, with which a whole sequence ends.</summary>
    public ImmutableArray<Request> FinalReads { get; init; } = [];

    public Route Route { get; init; } = Route.Direct;

    public bool IsDerived { get; init; }

    public SectionTier Tier { get; init; }

    /// <summary>The table section whose rows this sequence sends unchanged, or null.</summary>
    public string? Section { get; init; }

    /// <summary>
    /// Generates random sequences that together cover every request in the tables, also inside transactions and scripts
    /// where allowed.
    /// </summary>
    /// <param name="drawsStates">Whether each case gets one random initial state instead of all.</param>
    public static List<RequestSequence> DrawPass(
        IEnumerable<RequestTable> tables, SeededRandom random, Func<RequestSection, bool>? isWanted = null,
        bool drawsStates = false)
    {
        var sequences = new List<RequestSequence>();
        foreach (var table in tables)
        {
            foreach (var section in table.Sections.Values.Where(isWanted ?? (_ => true)))
            {
                var hands = ShuffleIntoBatches(table, section, random).Chunk(DrawnRows).Select(hand => hand.SelectMany(rows => rows));
                foreach (var hand in hands.Concat(ListCases(section, drawsStates ? random : null)).DefaultIfEmpty([]))
                {
                    var draw = new RequestDraw(table, random);
                    ImmutableArray<Request> reads = [.. section.Last.Select(draw.Fill)];
                    var rows = section.First.Concat(hand);
                    var drawn = new RequestSequence(table, [.. rows.Select(draw.Fill), .. reads])
                    {
                        Section = section.Name,
                    };
                    sequences.AddRange(section.Routes.DefaultIfEmpty(Route.Direct)
                        .Select(route => drawn with { FinalReads = reads, Route = route, Tier = section.Tier }));
                }
            }
        }

        random.Shuffle(sequences);
        return sequences;
    }

    public RequestSequence Take(int count) => this with { Requests = Requests[..count] };

    public RequestSequence Without(Predicate<Request> isLeftOut) =>
        this with { Requests = Requests.RemoveAll(isLeftOut), FinalReads = FinalReads.RemoveAll(isLeftOut) };

    private static IEnumerable<IEnumerable<Request>> ListCases(RequestSection section, SeededRandom? random) =>
        from rows in section.Cases
        let states = section.States.Values.Prepend([]).ToList()
        from state in random is null ? states : [random.Pick(states)]
        select state.SelectMany(row => row.Operation == Request.First ? section.First : [row]).Concat(rows);

    private static List<Request[]> ShuffleIntoBatches(RequestTable table, RequestSection section, SeededRandom random)
    {
        var batches = section.Any.ConvertAll(row => new[] { row });
        foreach (var (keyword, inside) in new[] { ("multi", Request.Multi), ("script", Request.Script) })
        {
            var rows = section.Any.FindAll(row => table.Has(keyword, row.Operation));
            random.Shuffle(rows);
            while (rows.Count > 0)
            {
                var count = Math.Min(rows.Count, 1 + random.Next(4));
                batches.Add([.. rows[..count].Select(row => row with { Inside = inside, Batch = batches.Count })]);
                rows.RemoveRange(0, count);
            }
        }

        random.Shuffle(batches);
        return batches;
    }
}
