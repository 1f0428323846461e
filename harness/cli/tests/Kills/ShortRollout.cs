namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>The whole rollout under little load, for tests of what happens around a real run.</summary>
internal static class ShortRollout
{
    /// <summary>Writes the scenario's file, and returns its path.</summary>
    public static string Write(string folder, string name, int nodes)
    {
        var path = Path.Combine(folder, $"{name}.json");
        File.WriteAllText(path, $$$"""
            {
              "version": 1,
              "settings": {"nodes": {{{nodes}}}, "concurrency": 6, "rate": 200, "workload": "registers"},
              "steps": [
                {"rollout": "confirm-capability", "when": {"entries": 30}},
                {"rollout": "bootstrap"},
                {"rollout": "enable-storage-envelope"},
                {"rollout": "rotate-storage", "when": {"entries": 30}},
                {"rollout": "enable-raft-envelope", "when": {"entries": 30}},
                {"rollout": "rotate-raft", "when": {"entries": 30}}
              ]
            }
            """);
        return path;
    }
}
