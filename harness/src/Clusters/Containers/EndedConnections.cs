using System.Collections.Immutable;
using System.Net;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Reads the output of <c>ss -H -t -n -K</c>, which has a row for each ended socket, and maybe error lines.</summary>
internal static class EndedConnections
{
    /// <summary>
    /// Returns each connection's two ports in ascending order, so that both ends yield the same pair.
    /// </summary>
    public static ImmutableHashSet<(int Low, int High)> Parse(string output) => [.. output.Split('\n').SelectMany(ParseRow)];

    private static IEnumerable<(int, int)> ParseRow(string line)
    {
        if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, _, _, var localText, var peerText, ..]
            && IPEndPoint.TryParse(localText, out var local)
            && IPEndPoint.TryParse(peerText, out var peer))
        {
            yield return (Math.Min(local.Port, peer.Port), Math.Max(local.Port, peer.Port));
        }
    }
}
