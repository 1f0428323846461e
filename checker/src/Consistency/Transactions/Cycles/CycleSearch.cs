using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Cycles;

/// <summary>
/// Finds the cycles that a consistency model forbids. For each strongly connected component and order level, it reports
/// a short cycle of the most severe class, and also any shorter forbidden cycle, which is easier to verify.
/// </summary>
internal sealed class CycleSearch(DependencyGraph graph, ForbiddenAnomalies forbidden, CheckBudget budget)
{
    private static readonly DependencyKind[] AllKinds = Enum.GetValues<DependencyKind>();

    /// <summary>Returns the forbidden cycles, most severe first within each component.</summary>
    public IEnumerable<Cycle> Find()
    {
        foreach (var component in Components.Find(graph, DependencyMask.Of(forbidden.Level, AllKinds), budget))
        {
            budget.CheckTime();
            var part = graph.Induce(component);
            foreach (var cycle in FindIn(part))
                yield return cycle with { Nodes = [.. cycle.Nodes.Select(node => component[node])] };
        }
    }

    private IEnumerable<Cycle> FindIn(DependencyGraph part)
    {
        var classes = Enum.GetValues<CycleClass>();
        var shortest = int.MaxValue;
        for (var level = OrderLevel.Data; level <= forbidden.Level; level++)
        {
            var found = classes.Where(type => forbidden.Contains(type, level)).Select(type => Find(part, type, level)).FirstOrDefault(cycle => cycle is not null);
            if (found is null)
                continue;
            yield return found;
            foreach (var milder in level == OrderLevel.Data ? FindLessSevere(part, found.Class) : [])
                yield return milder;

            // At higher order levels, report only more severe classes.
            classes = [.. classes.Where(type => type < found.Class)];
            shortest = Math.Min(shortest, found.Nodes.Length);
        }

        if (shortest > ShortestCycle.MinLength && FindWithin(part, DependencyMask.Of(forbidden.Level, AllKinds)) is { } other
            && other.Nodes.Length < shortest && forbidden.Contains(other.Class, other.Level))
            yield return other;
    }

    /// <summary>Finds G1c and G-single cycles in addition to a more severe one, as Elle does.</summary>
    private IEnumerable<Cycle> FindLessSevere(DependencyGraph part, CycleClass found)
    {
        var search = new ShortestCycle(part, budget);
        var seen = Seen(OrderLevel.Data);
        if (found < CycleClass.G1c && forbidden.Contains(CycleClass.G1c, OrderLevel.Data)
            && search.WithOne(DependencyMask.Of(OrderLevel.Data, DependencyKind.WriteRead), seen) is { Class: CycleClass.G1c } read)
            yield return read;
        if (found < CycleClass.GSingle && forbidden.Contains(CycleClass.GSingle, OrderLevel.Data)
            && search.WithOne(Anti(OrderLevel.Data), seen) is { Class: CycleClass.GSingle } missed)
            yield return missed;
    }

    private Cycle? Find(DependencyGraph part, CycleClass type, OrderLevel level) => type switch
    {
        CycleClass.G0 => FindWithin(part, DependencyMask.Of(level, DependencyKind.WriteWrite)),
        CycleClass.G1c => FindWithin(part, Seen(level)),
        CycleClass.GSingle => FindSingle(part, level),
        CycleClass.GNonadjacent => FindNonadjacent(part, DependencyMask.Of(level, AllKinds)),
        CycleClass.G2Item => FindWithin(part, DependencyMask.Of(level, AllKinds)),
        _ => throw new ArgumentOutOfRangeException(nameof(type), type, "not a class of cycles"),
    };

    /// <summary>Finds a G-single cycle, preferring one without inferred edges because it is easier to verify.</summary>
    private Cycle? FindSingle(DependencyGraph part, OrderLevel level)
    {
        var search = new ShortestCycle(part, budget);
        var inferred = DependencyMask.Of(level, DependencyKind.WriteWrite, DependencyKind.WriteRead, DependencyKind.Inferred);
        return search.WithOne(Anti(level), Seen(level)) ?? FindWithin(part, inferred) ?? search.WithOne(Anti(level), inferred);
    }

    private Cycle? FindWithin(DependencyGraph part, DependencyMask mask)
    {
        var components = Components.Find(part, mask, budget);
        return components.MinBy(component => component.Length) is { } smallest ? new ShortestCycle(part, budget).Within(smallest, mask) : null;
    }

    private Cycle? FindNonadjacent(DependencyGraph part, DependencyMask mask)
    {
        var doubled = NonadjacentGraph.Of(part, mask);
        return FindWithin(doubled, mask) is { } cycle
            ? Cycle.Through(part, [.. cycle.Nodes.Select(node => node % part.Count)], mask)
            : null;
    }

    /// <summary>
    /// Finds a long fork: a cycle in which no anti-dependency directly follows another or a write-write edge. Returns
    /// null if there is none.
    /// </summary>
    /// <param name="infersMissed">Whether inferred dependencies count as anti-dependencies.</param>
    public static Cycle? FindFork(DependencyGraph graph, bool infersMissed, CheckBudget budget)
    {
        var doubled = NonadjacentGraph.OfPrefixes(graph, infersMissed);
        if (Components.Find(doubled, DependencyMask.All, budget).MinBy(component => component.Length) is not { } smallest)
            return null;
        var cycle = new ShortestCycle(doubled, budget).Within(smallest, DependencyMask.All);
        return Cycle.Through(graph, [.. cycle.Nodes.Select(node => node % graph.Count)], DependencyMask.All);
    }

    private static DependencyMask Seen(OrderLevel level) => DependencyMask.Of(level, DependencyKind.WriteWrite, DependencyKind.WriteRead);

    private static DependencyMask Anti(OrderLevel level)
    {
        var all = DependencyMask.Of(level, DependencyKind.ReadWrite);
        return new DependencyMask(all.Bits & ~DependencyMask.Of(level).Bits);
    }
}
