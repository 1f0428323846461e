using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>explain DIRECTORY</c>: a judged run as a bug report for the database's authors.</summary>
internal static class ExplainCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new Argument<string>("directory") { Description = "Folder of a run with a verdict, for example store/latest." };
        var command = new Command("explain", "Print a bug report in Markdown: build, expected and observed behaviour, proof, and steps to reproduce.") { directory };
        command.SetAction((parsed, _) => ExplainAsync(parsed.GetRequiredValue(directory), faults, parsed.InvocationConfiguration.Output));
        return command;
    }

    private static async Task<int> ExplainAsync(string directory, ImmutableArray<Fault> faults, TextWriter output)
    {
        var run = StoredRun.Load(directory, faults);
        var verdict = StoredVerdict.Read(run.Folder, directory);
        await output.WriteLineAsync(verdict.Causes.IsEmpty ? "There is nothing to explain: the run is valid." : BugReport.Of(run, verdict).TrimEnd());
        return ExitCode.Of(Verdict.Valid);
    }
}
