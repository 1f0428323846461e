using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>A nonce has only the low 16 bits of a node's id (spec §5.2), so two nodes can share them.</summary>
internal static class CollidingIds
{
    public static string Find(string id) => Enumerable.Range(0, int.MaxValue)
        .Select(number => string.Create(CultureInfo.InvariantCulture, $"{id}-{number}"))
        .First(other => FullNodeId.Short(FullNodeId.Of(other)) == FullNodeId.Short(FullNodeId.Of(id)));
}
