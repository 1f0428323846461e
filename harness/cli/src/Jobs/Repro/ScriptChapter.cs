using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Reproductions.Shell;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>The part of a bug report that shows the bug without the suite.</summary>
internal static class ScriptChapter
{
    /// <summary>A longer script would not leave room for the rest of a GitHub issue.</summary>
    private const int MaxLength = 20_000;

    /// <summary>Returns no paragraph if the file is missing, or is no request file.</summary>
    public static IEnumerable<string> Format(string? path)
    {
        try
        {
            return path is null ? [] : Format(ShellRows.Write(RequestFile.Parse(File.ReadAllText(path), path)));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or MalformedInputException)
        {
            return [];
        }
    }

    public static IEnumerable<string> Format(ShellScript script)
    {
        var lines = script.ToLines();
        if (lines.Sum(line => line.Length) > MaxLength)
            return ["The steps are too long to quote as commands."];
        var isOwn = script.ListPrograms().ToLookup(ToolCommands.All.Contains);
        var builds = isOwn[true].Select(ToolCommands.Build).Select(Markdown.Code);
        return
        [
            $"In elastickv's checkout, run {string.Join(", ", builds)}, and then this script. It starts its own nodes "
                + "on 127.0.0.1, on ports from 24010, and needs "
                + $"{string.Join(", ", isOwn[false].Select(Markdown.Code))}."
                + (script.ManualSteps == 0
                    ? ""
                    : $" It has no plain command for {TextLayout.Count(script.ManualSteps, "step")}, and waits there."),
            Markdown.Block(lines, "bash"),
        ];
    }
}
