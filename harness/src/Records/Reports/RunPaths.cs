using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Makes the paths in a node's messages relative to the run's folder, which means nothing on another machine.</summary>
internal static partial class RunPaths
{
    public static string Strip(string text, RunFolder run) =>
        AnyRunFolder().Replace(text.Replace($"{run.Target.TrimEnd('/')}/", "", StringComparison.Ordinal), "");

    /// <summary>The run may have been moved since its nodes wrote their messages.</summary>
    [GeneratedRegex(
        """/[^\s"'`=]*/[0-9]{8}T[0-9]{6}\.[0-9]{3}Z(-[0-9]+)?/""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AnyRunFolder();
}
