using Elastickv.Node.Configuration;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects;

/// <summary>
/// Plants several defects in one node. Decorators are stacked; two replacements of one part conflict.
/// </summary>
internal static class SeamComposer
{
    /// <exception cref="UsageException">Two defects replace the same part.</exception>
    public static NodeSeams Compose(IEnumerable<Plantable> defects)
    {
        var seams = NodeSeams.Correct;
        var owners = new Dictionary<Seam, Plantable>();
        var distinct = defects.SelectMany(WithIncluded).DistinctBy(defect => defect.Name, StringComparer.Ordinal);

        // A wrapper needs the part that it wraps to be there first.
        foreach (var defect in distinct.OrderBy(defect => defect.Wraps.Any()))
        {
            var alone = defect.Plant(NodeSeams.Correct);
            var planted = defect.Wraps.Any() ? defect.Plant(WrappedParts(defect, seams)) : alone;
            foreach (var seam in Seam.ChangedIn(alone))
            {
                var part = seam.Get(planted);
                if (!owners.TryAdd(seam, defect) && !defect.Wraps.Any(seam.IsNamed))
                {
                    if (!seam.IsDecorator)
                        throw Conflict(owners[seam], defect, seam);
                    part = seam.Stack(seam.Get(seams)!, part!);
                }

                seams = seam.With(seams, part);
            }
        }

        return seams;
    }

    private static IEnumerable<Plantable> WithIncluded(Plantable defect) =>
        defect.Includes.SelectMany(WithIncluded).Append(defect);

    /// <summary>Returns the default hooks, with those that <c>defect</c> decorates taken from <c>present</c>.</summary>
    private static NodeSeams WrappedParts(Plantable defect, NodeSeams present) => Seam.All
        .Where(seam => defect.Wraps.Any(seam.IsNamed))
        .Aggregate(NodeSeams.Correct, (seams, seam) => seam.With(seams, seam.Get(present)));

    private static UsageException Conflict(Plantable first, Plantable second, Seam seam) =>
        new($"defects {first.Name} and {second.Name} both replace {seam.Name}; plant one of them")
        {
            ShowsUsage = false,
        };
}
