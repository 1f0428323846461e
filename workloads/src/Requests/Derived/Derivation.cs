using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>
/// Generates short request sequences that cover each pair of operation, initial state, sending context and argument
/// mutation. Unmutated requests also cover the states and contexts, since an invalid argument would hide their effect.
/// </summary>
internal sealed class Derivation(RequestTable table, RequestSection section, SeededRandom random)
{
    /// <summary>The number of requests kept after a mutated one, to show its effect.</summary>
    private const int FollowingRows = 3;

    private readonly ArgumentVariants _variants = new(table);

    /// <summary>
    /// The setup requests for each initial state: the default state, the empty state and every named state.
    /// </summary>
    private readonly List<List<Request>> _states =
    [
        section.First,
        [],
        .. section.States.Values.Concat(table.States.Values).Select(rows => section.First
            .Concat(rows.SelectMany(row => row.Operation == Request.First ? section.First : [row])).ToList()),
    ];

    /// <summary>The unmutated requests, with their variables filled.</summary>
    private readonly List<(RequestDraw Draw, Request Row)> _originals = DrawOriginals(table, section, random);

    public RequestTable Table => table;

    public static List<Derivation> Begin(RequestTable table, SeededRandom random) =>
    [
        .. table.Sections.Where(one => table.Has("vary", one.Key))
            .Select(one => new Derivation(table, one.Value, random)),
    ];

    /// <summary>
    /// Lists derived sequences by priority: each operation once per state and topology, then the rest, with slower
    /// topologies last.
    /// </summary>
    /// <param name="isAccepted">Whether the base build accepted an original request. Only those are mutated.</param>
    public static List<RequestSequence> List(
        IEnumerable<Derivation> sections, Predicate<Request> isAccepted, SeededRandom random)
    {
        var all = sections.SelectMany(one => one.List(isAccepted)).ToList();
        random.Shuffle(all);
        var ordered = all.OrderBy(one => (!one.IsEarly, !one.IsEarly && one.Sequence.Route != Route.Direct));
        return [.. ordered.Select(one => one.Sequence)];
    }

    /// <summary>
    /// Lists sequences that send each request unchanged, after the same setup that its mutated variants will get.
    /// </summary>
    public IEnumerable<RequestSequence> ListOriginals() => (section.Any is []
            ? _originals.Take(1).Select(first => CreateScript(first.Draw, _originals.ConvertAll(one => one.Row)))
            : _originals.Select(one => Create(one.Draw, section.First, one.Row, SendContext.All[0])))
        .Select(Place);

    private static List<(RequestDraw, Request)> DrawOriginals(
        RequestTable table, RequestSection section, SeededRandom random)
    {
        var shared = section.Any is [] ? new RequestDraw(table, random) : null;
        return
        [
            .. from row in section.Any is [] ? section.First : section.Any
               let draw = shared ?? new RequestDraw(table, random)
               select (draw, draw.FillForState(row)),
        ];
    }

    private IEnumerable<(RequestSequence Sequence, bool IsEarly)> List(Predicate<Request> isAccepted)
    {
        var all = section.Any is []
            ? VaryScript(isAccepted)
            : CrossStates().Concat(VaryRows(isAccepted).Concat(VaryNames(isAccepted)).Select(one => (one, false)));
        return all.Select(one => (Place(one.Item1), one.Item2));
    }

    private RequestSequence Place(RequestSequence sequence) => sequence with
    {
        Tier = section.Tier,
        Route = section.Routes is [] || section.Routes.Contains(sequence.Route) ? sequence.Route : section.Routes[0],
    };

    /// <summary>
    /// Generates sequences whose keys start with elastickv's internal prefixes, on one and on two Raft groups.
    /// </summary>
    private IEnumerable<RequestSequence> VaryNames(Predicate<Request> isAccepted)
    {
        var rows = _originals.FindAll(one => table.Protocol == RequestTable.Redis && isAccepted(one.Row));
        return
            from beginning in InternalNames.Beginnings
            from route in (Route[])[Route.Direct, Route.OwnKeys]
            where rows.Count > 0 && section.Tier == SectionTier.Core
            let original = random.Pick(rows)
            select InternalNames.Rename(Create(original.Draw, section.First, original.Row, new(route)), beginning);
    }

    private IEnumerable<(RequestSequence, bool)> CrossStates()
    {
        foreach (var same in section.Any.GroupBy(row => row.Operation, StringComparer.Ordinal))
        {
            var byDirect = SendContext.All.Where(one => one.Allows(table, same.First()))
                .ToLookup(one => one.Route == Route.Direct);
            var (rows, direct) = (same.ToList(), byDirect[true].ToList());
            random.Shuffle(rows);
            random.Shuffle(direct);
            foreach (var (at, state) in _states.Index())
            {
                for (var turn = at; turn < at + Math.Max(rows.Count, direct.Count); turn++)
                    yield return (Draw(state, rows[turn % rows.Count], direct[turn % direct.Count]), turn == at);
                foreach (var context in byDirect[false])
                    yield return (Draw(state, random.Pick(rows), context), at == 0);
            }
        }

        RequestSequence Draw(List<Request> state, Request row, SendContext context)
        {
            var draw = new RequestDraw(table, random);
            return Create(draw, state, draw.FillForState(row), context);
        }
    }

    private IEnumerable<RequestSequence> VaryRows(Predicate<Request> isAccepted)
    {
        var variants = ListVariants(isAccepted);
        foreach (var (_, draw, row, _) in variants)
            yield return Create(draw, section.First, row, SendContext.All[0]);
        foreach (var same in variants.GroupBy(one => one.Change, StringComparer.Ordinal))
        {
            var contexts = SendContext.All.Where(context => same.Any(one => context.Allows(table, one.Row))).ToList();
            for (var at = 0; at < Math.Max(_states.Count, contexts.Count); at++)
            {
                var context = contexts[at % contexts.Count];
                var (_, draw, row, _) = random.Pick(same.Where(one => context.Allows(table, one.Row)).ToList());
                yield return Create(draw, _states[at % _states.Count], row, context);
            }
        }
    }

    /// <summary>
    /// Generates variants of a fixed request script. Each either mutates one request or uses another cluster topology.
    /// </summary>
    private IEnumerable<(RequestSequence, bool)> VaryScript(Predicate<Request> isAccepted)
    {
        foreach (var route in (Route[])[Route.Follower, Route.OwnKeys])
            yield return (CreateScript(new RequestDraw(table, random), section.First) with { Route = route }, true);
        foreach (var (at, draw, row, _) in ListVariants(isAccepted))
        {
            var following = section.First.Skip(at + 1).Take(FollowingRows);
            yield return (CreateScript(draw, [.. section.First[..at], row, .. following]), false);
        }
    }

    private List<(int At, RequestDraw Draw, Request Row, string Change)> ListVariants(Predicate<Request> isAccepted)
    {
        var shuffled = _originals.Index().Where(one => isAccepted(one.Item.Row)).ToList();
        random.Shuffle(shuffled);
        var all =
            from row in shuffled
            from variant in _variants.List(row.Item.Row)
            let name = $"{variant.Place}={variant.Change}"
            let changed = row.Item.Row with { Arguments = variant.Arguments, Variation = name, Origin = null }
            select (row.Index, row.Item.Draw, changed, variant.Change);
        return [.. all.DistinctBy(one => (one.changed.Operation, one.changed.Variation))];
    }

    private RequestSequence Create(RequestDraw draw, List<Request> state, Request row, SendContext context) =>
        context.Arrange(table, state.ConvertAll(draw.Fill), row, section.Last.ConvertAll(draw.Fill));

    private RequestSequence CreateScript(RequestDraw draw, List<Request> rows)
    {
        var reads = section.Last.ConvertAll(draw.Fill);
        return new(table, [.. rows.Select(draw.Fill), .. reads]) { FinalReads = [.. reads], IsDerived = true };
    }
}
