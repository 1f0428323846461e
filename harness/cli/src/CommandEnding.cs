using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli;

/// <summary>Keeps a command from passing while its journal has a sighting for which nothing accounts.</summary>
internal static class CommandEnding
{
    /// <summary>Runs the command, and returns its exit code.</summary>
    public static async Task<int> RunAsync(
        ParseResult parsed, InvocationConfiguration configuration, CommandJournal journal, CancellationToken stop)
    {
        int code;
        try
        {
            code = await parsed.InvokeAsync(configuration, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested && !journal.ExpectsHarm)
        {
            Print(journal.Open.WithoutExits(), configuration.Error);
            throw;
        }

        // A campaign's verdict has covered its sightings.
        if (journal.ExpectsHarm || journal.Stored.Plan is not null)
            return code;
        await journal.NameListedAsync(stop);
        journal.Add(new JournalRecord.Ended(IsOver: true, [], []));
        var open = journal.Open;
        if (open.Clause is null || code != ExitCode.Valid)
        {
            Print(open.WithoutExits(), configuration.Error);
            return code;
        }

        var last = VerdictLine.Format(VerdictName.Of(open.Verdict).ToUpperInvariant(), [open.Clause]);
        Print(open, configuration.Output, [.. open.Items.First().Next!.Lines, last]);
        return ExitCode.Of(open.Verdict);
    }

    private static void Print(OpenSightings open, TextWriter output, params IEnumerable<string> last)
    {
        var lines = open.Items.SelectMany(item => item.ListDetails().Prepend($"Also seen: {item.Text}"));
        foreach (var line in lines.Concat(last))
            output.WriteLine(PrintableText.Of(line));
    }
}
