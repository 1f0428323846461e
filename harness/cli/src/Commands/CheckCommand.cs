using System.CommandLine;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Cli.Checks;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>check --model NAME FILE</c>: judges a recorded history, ours or Jepsen's.</summary>
internal static class CheckCommand
{
    private const int ShownChoices = 3;

    public static Command Create()
    {
        var options = new CheckOptions();
        var command = new DetailedCommand("check", "Judge a recorded history. Ends with 0 valid, 1 invalid, 2 unknown, 254 wrong input.", Models());
        command.Add(options.Files);
        foreach (var option in options.All)
            command.Add(option);
        command.SetAction((parsed, stop) => CheckRun.RunAsync(options.Read(parsed), parsed.InvocationConfiguration.Output, stop));
        return command;
    }

    private static string Models()
    {
        var models = HistoryModelCatalogue.All.Select(model => $"  {model.Name,-16} {model.Summary}{Choices(model)}");
        return string.Join(
            Environment.NewLine,
            [
                "Models:",
                .. models,
                "",
                "Without --initial, registers begin as missing and counters at 0; the opening balances of a bank are",
                "inferred from its reads. Sets, queues, lists and texts begin empty. Each key is an object of its own.",
                "An operation that the model does not know makes its key unknown: map its name with --rename.",
                "",
                "Consistency models of transactions, weaker ones first, with their other names:",
                .. ConsistencyModels.All.Select(model => $"  {string.Join(", ", model.Aliases.Insert(0, model.Name))}"),
            ]);
    }

    private static string Choices(IHistoryModel model) => model.Consistencies.Count switch
    {
        < 2 => "",
        <= ShownChoices => $" (--consistency {string.Join('|', model.Consistencies)})",
        _ => $" (--consistency, see below; {model.Consistencies[0]} if not said)",
    };
}
