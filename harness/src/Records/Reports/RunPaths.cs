using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Strips the machine-specific run folder from paths in node messages.</summary>
internal static partial class RunPaths
{
    public static string Strip(string text, RunFolder run) =>
        AnyRunFolder().Replace(text.Replace($"{run.Target.TrimEnd('/')}/", "", StringComparison.Ordinal), "");

    /// <summary>Matches the path of any run folder, since the run may have been moved.</summary>
    [GeneratedRegex(
        """/[^\s"'`=]*/[0-9]{8}T[0-9]{6}\.[0-9]{3}Z(-[0-9]+)?/""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AnyRunFolder();
}
