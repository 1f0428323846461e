using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>Finds a node id whose low 16 bits, the part used in nonces (spec §5.2), collide with another's.</summary>
internal static class CollidingIds
{
    public static string Find(string id) => Enumerable.Range(0, int.MaxValue)
        .Select(number => string.Create(CultureInfo.InvariantCulture, $"{id}-{number}"))
        .First(other => FullNodeId.Short(FullNodeId.Of(other)) == FullNodeId.Short(FullNodeId.Of(id)));
}
