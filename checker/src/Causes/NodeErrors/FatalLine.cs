using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>
/// Finds the log line in which a node says why it exits. Other goroutines may log after that line, but their lines have
/// a log level, whereas <c>log.Fatal</c> prints none.
/// </summary>
internal static partial class FatalLine
{
    /// <summary>The exit code of <c>log.Fatal</c>.</summary>
    public const int ExitCode = 1;

    private const int UsageCode = 2;
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    /// <summary>
    /// Returns the output line that explains an exit, or null if there is no better candidate than the last line.
    /// </summary>
    public static string? Find(ImmutableArray<string> output, int? exitCode)
    {
        if (output.IsDefaultOrEmpty)
            return null;

        // Go's flag package prints its complaint, and then the whole help.
        var beforeHelp = output.TakeWhile(line => !line.StartsWith("Usage of ", StringComparison.Ordinal)).ToList();
        if (exitCode == UsageCode && beforeHelp.Count < output.Length)
            return beforeHelp.LastOrDefault();
        var serveError = output.LastOrDefault(line => line.Contains(LogLines.ServeError, StringComparison.Ordinal));
        if (serveError is not null || exitCode != ExitCode)
            return serveError;

        // The process ends at once, so an error from before the previous second is one that it survived.
        var since = NodeLog.TimeOf(output[^1]) - TimeSpan.FromSeconds(1);
        var recent = output.Where(line => NodeLog.TimeOf(line) >= since).ToList();
        var plain = recent.FindAll(line => !LogLines.Background.IsMatch(line));
        if (plain.FindLast(Fatal().IsMatch) is { } fatal)
            return fatal;
        return !LogLines.Background.IsMatch(output[^1])
            ? null
            : plain.FindLast(line => line.Contains(": ", StringComparison.Ordinal))
                ?? recent.FindLast(line => LogLines.Background.Match(line).Groups["error"].Success);
    }

    [GeneratedRegex(@" (fatal|FATAL)[ :]", Options, Timeout)]
    private static partial Regex Fatal();
}
