using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>
/// Derives short sequences from one section. Together they have every pair of an operation, a prior state, a context
/// and a changed argument. A wrong argument would hide the other dimensions, so those are covered with unchanged rows.
/// </summary>
internal sealed class Derivation(RequestTable table, RequestSection section, SeededRandom random)
{
    /// <summary>How many of the following rows of a script show the effect of a changed one.</summary>
    private const int FollowingRows = 3;

    private readonly ArgumentVariants _variants = new(table);

    /// <summary>The rows that lead to each state: as written, absent, and those of the section and the table.</summary>
    private readonly List<List<Request>> _states =
    [
        section.First,
        [],
        .. section.States.Values.Concat(table.States.Values).Select(rows => section.First
            .Concat(rows.SelectMany(row => row.Operation == Request.First ? section.First : [row])).ToList()),
    ];

    /// <summary>
    /// Each operation first meets each state and each route once. The rest follows, and the slower routes come last.
    /// </summary>
    public static List<RequestSequence> List(RequestTable table, SeededRandom random)
    {
        var all = table.Sections.Where(one => table.Has("vary", one.Key))
            .SelectMany(one => new Derivation(table, one.Value, random).List()).ToList();
        random.Shuffle(all);
        var ordered = all.OrderBy(one => (!one.IsEarly, !one.IsEarly && one.Sequence.Route != Route.Direct));
        return [.. ordered.Select(one => one.Sequence)];
    }

    private IEnumerable<(RequestSequence Sequence, bool IsEarly)> List() =>
        (section.Any is [] ? VaryScript() : CrossStates().Concat(VaryRows().Select(one => (one, false))))
        .Select(one => section.Routes is [] || section.Routes.Contains(one.Item1.Route)
            ? one
            : (one.Item1 with { Route = section.Routes[0] }, one.Item2));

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

    private IEnumerable<RequestSequence> VaryRows()
    {
        var variants = ListVariants(section.Any);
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

    /// <summary>In a section without <c>any</c> rows, each row's state is what the rows before it leave.</summary>
    private IEnumerable<(RequestSequence, bool)> VaryScript()
    {
        foreach (var route in (Route[])[Route.Follower, Route.SplitLeaders])
            yield return (CreateScript(new RequestDraw(table, random), section.First) with { Route = route }, true);
        foreach (var (at, draw, row, _) in ListVariants(section.First))
        {
            var following = section.First.Skip(at + 1).Take(FollowingRows);
            yield return (CreateScript(draw, [.. section.First[..at], row, .. following]), false);
        }
    }

    private List<(int At, RequestDraw Draw, Request Row, string Change)> ListVariants(List<Request> rows)
    {
        var shuffled = rows.Index().ToList();
        random.Shuffle(shuffled);
        var all =
            from row in shuffled
            let draw = new RequestDraw(table, random)
            from variant in _variants.List(draw.FillForState(row.Item))
            let name = $"{variant.Place}={variant.Change}"
            let changed = row.Item with { Arguments = variant.Arguments, Variation = name, Origin = null }
            select (row.Index, draw, changed, variant.Change);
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
