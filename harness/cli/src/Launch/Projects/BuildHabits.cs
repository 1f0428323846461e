using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>How a checkout builds its release, as far as its files show.</summary>
/// <param name="Command">The command that stands for <c>go build</c>.</param>
/// <param name="Variables">Go's variables, as <c>NAME=VALUE</c>.</param>
internal sealed partial record BuildHabits(string Command, ImmutableArray<string> Variables)
{
    [GeneratedRegex(
        """^ *GOPROXY: *['"]?(?<proxy>[\w:/.,|-]+)['"]?\s*(#.*)?$""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Proxy { get; }

    /// <summary>Finds the release's script, and the module proxy that most of the workflows set.</summary>
    public static BuildHabits Read(string checkout)
    {
        var workflows = Path.Combine(checkout, WorkflowTemplate.Folder);
        var proxies =
            from file in Directory.Exists(workflows) ? Directory.GetFiles(workflows, "*.y*ml") : []
            from line in File.ReadLines(file)
            let match = Proxy.Match(line)
            where match.Success
            group file by match.Groups["proxy"].Value into same
            orderby same.Count() descending
            select $"GOPROXY={same.Key}";
        var hasScript = File.Exists(Path.Combine(checkout, RepositoryPaths.BuildScript));
        return new(hasScript ? $"bash {RepositoryPaths.BuildScript} build" : "go build", [.. proxies.Take(1)]);
    }
}
