using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>known-issue DIRECTORY</c>: drafts known-issue entries for the new causes of a judged run.</summary>
internal static class KnownIssueCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new Argument<string>("directory") { Description = "Folder of a run with a verdict, for example store/latest." };
        var command = new Command(
            "known-issue",
            $"Print entries for {KnownIssueFile.Name}, one for each cause of a run that is not known yet.")
        {
            directory
        };
        command.SetAction((parsed, _) => DraftAsync(parsed.GetRequiredValue(directory), faults, parsed.InvocationConfiguration.Output));
        return command;
    }

    private static async Task<int> DraftAsync(string directory, ImmutableArray<Fault> faults, TextWriter output)
    {
        var run = StoredRun.Load(directory, faults);
        var verdict = StoredVerdict.Read(run.Folder, directory);
        if (verdict.Verdict != Verdict.Invalid)
            throw new BadInputException($"{directory} is {VerdictName.Of(verdict.Verdict)}, so it shows no bug; name an invalid run.");
        if (verdict.Causes.Any(cause => cause.Signature is null))
            throw new BadInputException(
                $"the verdict of {directory} comes from an older version of the suite and has no signatures; {StoredVerdict.JudgeIt(directory)}");
        var causes = verdict.Causes.Where(cause => cause.Known is null || !cause.NotAccepted.IsEmpty);
        await output.WriteLineAsync(KnownIssueDraft.Format(causes, run.Plan.Scenario?.Name, run.Timeline));
        return ExitCode.Of(Verdict.Valid);
    }
}
