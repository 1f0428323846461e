using Elastickv.Node.Configuration;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects;

/// <summary>
/// Plants several defects in one node. Decorators are stacked; two replacements of one part conflict.
/// </summary>
internal static class SeamComposer
{
    /// <exception cref="UsageException">Two defects replace the same part.</exception>
    public static NodeSeams Compose(IEnumerable<Defect> defects)
    {
        var seams = NodeSeams.Sound;
        var owners = new Dictionary<Seam, Defect>();
        var distinct = defects.SelectMany(WithIncluded).DistinctBy(defect => defect.Name, StringComparer.Ordinal);

        // A wrapper needs the part that it wraps to be there first.
        foreach (var defect in distinct.OrderBy(defect => defect.Wraps.Any()))
        {
            var alone = defect.Plant(NodeSeams.Sound);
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

    private static IEnumerable<Defect> WithIncluded(Defect defect) =>
        defect.Includes.SelectMany(WithIncluded).Append(defect);

    /// <summary>A correct node, except for the present parts at the seams that the defect wraps.</summary>
    private static NodeSeams WrappedParts(Defect defect, NodeSeams present) => Seam.All
        .Where(seam => defect.Wraps.Any(seam.IsNamed))
        .Aggregate(NodeSeams.Sound, (seams, seam) => seam.With(seams, seam.Get(present)));

    private static UsageException Conflict(Defect first, Defect second, Seam seam) =>
        new($"defects {first.Name} and {second.Name} both replace {seam.Name}; plant one of them")
        {
            ShowsUsage = false,
        };
}
