using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

/// <summary>
/// Looks up consistency models and computes transitive implications from <see cref="ConsistencyTable"/>.
/// </summary>
internal static class ConsistencyModels
{
    private static readonly ImmutableDictionary<string, ConsistencyModel> ByName = ConsistencyTable.Models
        .SelectMany(model => model.Aliases.Add(model.Name), (model, name) => (name, model))
        .ToImmutableDictionary(pair => pair.name, pair => pair.model, StringComparer.Ordinal);

    private static readonly ImmutableDictionary<string, ImmutableHashSet<string>> Implied = ByName.Values
        .Distinct()
        .ToImmutableDictionary(model => model.Name, model => Closure([model.Name], name => ByName[name].Implies), StringComparer.Ordinal);

    private static readonly ImmutableDictionary<string, ImmutableHashSet<string>> Forbidden = ByName.Values
        .Distinct()
        .ToImmutableDictionary(model => model.Name, FindForbidden, StringComparer.Ordinal);

    /// <summary>All models, weaker ones first.</summary>
    public static ImmutableArray<ConsistencyModel> All => ConsistencyTable.Models;

    /// <summary>The canonical names of all models, weaker ones first.</summary>
    public static IEnumerable<string> Names => ConsistencyTable.Models.Select(model => model.Name);

    public static IEnumerable<string> AllNames => Names.Concat(ConsistencyTable.Models.SelectMany(model => model.Aliases));

    public static ConsistencyModel? Find(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Checks whether one model implies another, directly or transitively.</summary>
    public static bool Implies(string stronger, ConsistencyModel weaker) => Implied[ByName[stronger].Name].Contains(weaker.Name);

    /// <summary>Returns every anomaly that violates a model, including those forbidden by implication.</summary>
    public static ImmutableHashSet<string> ForbiddenBy(ConsistencyModel model) => Forbidden[model.Name];

    public static IEnumerable<string> AnomalyNames => ForbiddenBy(All[^1]).Order(StringComparer.Ordinal);

    /// <summary>Returns the given anomalies plus all that imply one of them.</summary>
    public static ImmutableHashSet<string> With(IEnumerable<string> anomalies) =>
        Closure(anomalies, name => ConsistencyTable.ImpliedAnomalies.Where(pair => pair.Value.Contains(name)).Select(pair => pair.Key));

    /// <summary>Returns the models that the given anomalies violate, weaker ones first.</summary>
    public static ImmutableArray<string> ViolatedBy(IEnumerable<string> anomalies)
    {
        var present = PresentWith(anomalies);
        return [.. ConsistencyTable.Models.Where(model => ForbiddenBy(model).Overlaps(present)).Select(model => model.Name)];
    }

    /// <summary>
    /// Returns the first model that directly forbids an anomaly, else the weakest one that it violates, else null.
    /// </summary>
    public static ConsistencyModel? Opposing(string anomaly) =>
        All.FirstOrDefault(model => model.Forbids.Contains(anomaly, StringComparer.Ordinal)) ?? All.FirstOrDefault(model => ForbiddenBy(model).Contains(anomaly));

    /// <summary>Removes the anomalies that are implied by others in the collection.</summary>
    public static ImmutableArray<string> Telling(IReadOnlyCollection<string> anomalies) =>
        [.. anomalies.Where(name => !anomalies.Any(other => !string.Equals(other, name, StringComparison.Ordinal) && PresentWith([other]).Contains(name)))];

    /// <summary>Returns the models that imply no other model in the list.</summary>
    public static ImmutableArray<string> Weakest(ImmutableArray<string> models) =>
        [.. models.Where(model => models.Count(Implied[model].Contains) == 1)];

    private static ImmutableHashSet<string> PresentWith(IEnumerable<string> anomalies) =>
        Closure(anomalies, name => ConsistencyTable.ImpliedAnomalies.GetValueOrDefault(name, []));

    private static ImmutableHashSet<string> FindForbidden(ConsistencyModel model) => With(Implied[model.Name].SelectMany(name => ByName[name].Forbids));

    private static ImmutableHashSet<string> Closure(IEnumerable<string> roots, Func<string, IEnumerable<string>> next)
    {
        var found = ImmutableHashSet.CreateBuilder<string>(StringComparer.Ordinal);
        var open = new Stack<string>(roots);
        while (open.TryPop(out var name))
        {
            if (!found.Add(name))
                continue;
            foreach (var following in next(name))
                open.Push(following);
        }

        return found.ToImmutable();
    }
}
