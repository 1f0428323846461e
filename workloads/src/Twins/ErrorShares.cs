using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Counts the baseline's error replies, since matching errors test little of the intended code.</summary>
internal sealed class ErrorShares
{
    private readonly SortedDictionary<string, (int Errors, int All)> _routes = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, (int Errors, int All)> _sections = new(StringComparer.Ordinal);

    public void Count(Trial trial)
    {
        if (trial.Sequence is not { Section: { } section, Route: var route, Table.Protocol: var protocol })
            return;
        var (counts, name) = route == Route.Direct
            ? (_sections, $"{protocol} section {section}")
            : (_routes, $"{protocol} requests{route.Description}");
        var (errors, all) = counts.GetValueOrDefault(name);
        counts[name] = (errors + trial.Baseline.Count(reply => reply.IsError), all + trial.Baseline.Count);
    }

    public IEnumerable<string> List() => _routes.Concat(_sections).Where(one => one.Value.Errors > 0)
        .Select(one => $"  {one.Key}: {one.Value.Errors} of {one.Value.All} replies");

    /// <summary>
    /// Describes the cluster topologies on which over two thirds of replies are errors. Many sections provoke errors
    /// deliberately, so one is named only if all its replies are.
    /// </summary>
    public IEnumerable<string> ListRefused() => _routes.Where(one => 3 * one.Value.Errors > 2 * one.Value.All)
        .Select(one => $"most {one.Key}, where {one.Value.Errors} of {one.Value.All} replies were errors")
        .Concat(_sections.Where(one => one.Value.Errors == one.Value.All && one.Value.All > 0)
            .Select(one => $"{one.Key} beyond its errors, since the base refused all {one.Value.All} requests"));
}
