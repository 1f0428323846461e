using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>Reads a run's saved verdict, rejecting old files that lack failure causes.</summary>
internal static class StoredVerdict
{
    /// <exception cref="BadInputException">The verdict is missing or too old.</exception>
    public static RunVerdict Read(RunFolder folder, string directory)
    {
        if (!File.Exists(folder.Verdict))
            throw new BadInputException($"{directory} has no verdict yet; {FormatJudgeHint(directory)}");
        using var stream = File.OpenRead(folder.Verdict);
        var verdict = VerdictFile.Read(stream, folder.Verdict);
        return verdict.Verdict == Verdict.Valid || !verdict.Causes.IsEmpty
            ? verdict
            : throw new BadInputException($"the verdict of {directory} comes from an older version of the suite and has no causes; {FormatJudgeHint(directory)}");
    }

    public static string FormatJudgeHint(string directory) => $"judge it first: {Executable.Name} judge {directory}";
}
