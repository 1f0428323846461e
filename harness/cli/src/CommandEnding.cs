using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Journals;

namespace Elastickv.Jepsen.Cli;

/// <summary>Keeps a command from passing while its journal has a sighting for which nothing accounts.</summary>
internal static class CommandEnding
{
    /// <summary>Runs the command, and returns its exit code.</summary>
    public static async Task<int> RunAsync(
        ParseResult parsed, InvocationConfiguration configuration, CommandJournal journal, CancellationToken stop)
    {
        var code = await parsed.InvokeAsync(configuration, stop);

        // A campaign's verdict has covered its sightings.
        if (journal.ExpectsHarm || journal.Stored.Plan is not null)
            return code;
        await journal.NameListedAsync([], stop);
        var open = OpenSightings.Find([journal.Stored]);
        var output = code == ExitCode.Valid ? configuration.Output : configuration.Error;
        foreach (var line in open.Items.SelectMany(item => item.ListDetails().Prepend($"Unknown: {item.Text}")))
            output.WriteLine(PrintableText.Of(line));
        var isOpen = open.Clause is not null && code == ExitCode.Valid;
        foreach (var line in isOpen ? open.Items.First().Next!.Lines.Append($"UNKNOWN: {open.Clause}.") : [])
            output.WriteLine(PrintableText.Of(line));
        journal.Add(new JournalRecord.Ended(IsOver: true, [], []));
        return isOpen ? ExitCode.Unknown : code;
    }
}
