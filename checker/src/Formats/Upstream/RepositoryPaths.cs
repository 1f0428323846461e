using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The paths in elastickv's repository, and those of its own encrypted Jepsen job.</summary>
internal static class RepositoryPaths
{
    /// <summary>The script that builds a release. It takes the place of <c>go</c>.</summary>
    public const string BuildScript = "scripts/walobserver/go.sh";

    /// <summary>The folder of the tools' packages.</summary>
    public const string Tools = "cmd";

    /// <summary>Where the job keeps its nodes, its KEK and its process ids, and the Redis port of one node.</summary>
    public const string JobFolder = "/tmp/elastickv-ci", JobKek = $"{JobFolder}/kek.bin";

    /// <inheritdoc cref="JobFolder"/>
    public const string JobProcesses = "/tmp/elastickv-demo.pid", JobRedis = "127.0.0.1:63791";

    /// <summary>The code of encryption, snapshots and start-up, as Git pathspecs.</summary>
    public static ImmutableArray<string> Watched { get; } =
        ["*encrypt*", "*snapshot*", "*startup*", "*bootstrap*", "main.go", "internal/server", ":!*.md", ":!*_test.go"];
}
