using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>known-issue DIRECTORY</c>: drafts known issues for the new causes of a run or a campaign.</summary>
internal static class KnownIssueCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var directory = new Argument<string?>("directory")
        {
            Description = "Folder of a run or a campaign, for example store/latest.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var addTo = new Option<string?>("--add-to")
        {
            Description = "Adds the entries to this file instead of printing them. Its entries and comments stay.",
            HelpName = "file",
        };
        var shipped = new Option<bool>("--shipped") { Description = $"Prints the list '{KnownIssueFile.Shipped}'." };
        var summary = $"Draft entries for {KnownIssueFile.Name}, one for each cause that is not known yet.";
        var command = new Command("known-issue", summary) { directory, addTo, shipped };
        command.SetAction(parsed => parsed.InvocationConfiguration.Output.Write(
            (parsed.GetValue(shipped), parsed.GetValue(directory), parsed.GetValue(addTo)) switch
            {
                (true, null, null) => KnownIssueFile.ReadShippedText(),
                (false, { Length: > 0 } path, null) => KnownIssueAppender.Append(null, Draft(path, faults)).Text,
                (false, { Length: > 0 } path, { } file) => Describe(Drafts.AddTo(file, Draft(path, faults)), file),
                _ => throw new BadInputException("name the folder of a run or a campaign, or give --shipped alone."),
            }));
        return command;
    }

    private static string Describe(IReadOnlyList<string> added, string file) => ErrorLine.Of(added.Count == 0
        ? $"There is nothing new to add to {file}."
        : $"Added {string.Join(", ", added)} to {file}. Give each the id and link of its bug report.") + "\n";

    private static List<JsonObject> Draft(string directory, ImmutableArray<Fault> faults)
    {
        if (NewCauses.IsCampaign(directory))
            return [.. NewCauses.OfCampaign(directory).SelectMany(found => Draft(found.Run.Root, faults))];
        var run = StoredRun.Load(directory, faults);
        var verdict = StoredVerdict.Read(run.Folder, directory);
        if (verdict.Verdict != Verdict.Invalid)
            throw new BadInputException($"{directory} is {VerdictName.Of(verdict.Verdict)}, so it shows no bug; name an invalid run.");
        if (verdict.Causes.Any(cause => cause.Signature is null))
            throw new BadInputException(
                $"the verdict of {directory} comes from an older version of the suite and has no signatures; {StoredVerdict.JudgeIt(directory)}");
        return [.. Drafts.Create(run, NewCauses.OfRun(verdict))];
    }
}
