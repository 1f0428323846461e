using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Warns of the user's own files that have one of the <see cref="RemovedNames"/>.</summary>
internal static class OutdatedFiles
{
    /// <summary>Prints a line for each such file that the command line or the project file names.</summary>
    public static void Warn(ParseResult parsed, TextWriter error)
    {
        var readsList = parsed.CommandResult.Command.Options.Any(option => option.Name == "--known-issues");
        var files = parsed.Tokens.Select(token => token.Value)
            .Append(ProjectOptions.FindSource(parsed)?.FullName)
            .Append(readsList ? KnownIssueFile.Name : null)
            .OfType<string>()
            .Where(path => Path.GetExtension(path) is ".json" or ".jsonc" or ".txt" && File.Exists(path))
            .DistinctBy(Path.GetFullPath, StringComparer.Ordinal);
        foreach (var path in files)
        {
            if (string.Join(", ", FindNames(path)) is [_, ..] names)
            {
                error.WriteLine(ErrorLine.Of(
                    $"Warning: {path} names what the suite has removed ({names}): update it by docs/upgrading.md."));
            }
        }
    }

    private static List<string> FindNames(string path)
    {
        try
        {
            // A pipe has no length, and can be read only once.
            var text = new FileInfo(path).Length == 0 ? "null" : ConfigFile.ReadText(path);
            return Path.GetExtension(path) != ".txt" ? RemovedNames.Migrate(ConfigFile.ParseAsWritten(text, path))
                : text.Contains(RemovedNames.Step, StringComparison.Ordinal) ? [RemovedNames.Step]
                : [];
        }
        catch (Exception failure) when (failure
            is MalformedInputException or IOException or UnauthorizedAccessException)
        {
            // The command that reads the file reports that.
            return [];
        }
    }
}
