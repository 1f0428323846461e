using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal static class EngineList
{
    /// <param name="values"><c>n1=ssh://host</c> and so on; none for a cluster on one Engine.</param>
    /// <exception cref="BadInputException">One is malformed, or a node is missing or named twice.</exception>
    public static ImmutableSortedDictionary<string, EngineAddress> Parse(IReadOnlyCollection<string> values)
    {
        var engines = ImmutableSortedDictionary.CreateBuilder<string, EngineAddress>(StringComparer.Ordinal);
        foreach (var value in values)
        {
            if (value.Split('=', 2) is not [{ Length: > 0 } node, var address])
                throw new BadInputException($"--engine {value} names no node: write n1=tcp://host:port or n1=ssh://user@host.");
            if (!engines.TryAdd(node, Address(address)))
                throw new BadInputException($"--engine names {node} twice: each node has one Engine.");
        }

        var wanted = NodeIds.All(engines.Count);
        return engines.Keys.SequenceEqual(wanted)
            ? engines.ToImmutable()
            : throw new BadInputException($"--engine names {string.Join(", ", engines.Keys)}: the nodes must be {string.Join(", ", wanted)}, each with its own Engine.");
    }

    private static EngineAddress Address(string text)
    {
        try
        {
            return EngineAddress.Parse(text, "--engine");
        }
        catch (EngineException e)
        {
            throw new BadInputException(e.Message, e);
        }
    }
}
