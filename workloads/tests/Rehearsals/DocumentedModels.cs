using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>By which models <c>check</c> judges the history of each workload, as <c>docs/reference/histories.md</c> tells people: <c>| queues | `queue` |</c>.</summary>
internal static partial class DocumentedModels
{
    /// <summary>The root of the repository.</summary>
    public static string Root { get; } = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(ThisFile())!, "../../.."));

    /// <summary>What stands behind <c>--model</c>: a name, and options that belong to it.</summary>
    public static IReadOnlyList<string[]> Of(string workload) =>
    [
        .. File.ReadLines(Path.Combine(Root, "docs/reference/histories.md")).Select(line => Row().Match(line))
            .Where(row => row.Groups["workloads"].Value.Split(", ").Contains(workload, StringComparer.Ordinal))
            .SelectMany(row => row.Groups["model"].Captures.Select(model => model.Value.Split(' '))),
    ];

    [GeneratedRegex(@"^\| (?<workloads>[a-z0-9, -]+) \| (`(?<model>[^`]+)`(, )?)+ \|$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Row();

    private static string ThisFile([CallerFilePath] string path = "") => path;
}
