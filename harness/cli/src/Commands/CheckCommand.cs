using System.CommandLine;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Tools.Checks;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>check --model NAME FILE</c>: checks a history recorded by this suite or by Jepsen.</summary>
internal static class CheckCommand
{
    private const int ShownChoices = 3;

    public static Command Create()
    {
        var options = new CheckOptions();
        var command = new DetailedCommand(
            "check",
            "Check a recorded history against a model. Exit codes: 0 valid, 1 invalid, 2 unknown, 254 bad input.",
            Models());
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
                "Without --initial, registers start as missing and counters at 0; a bank's opening balances are "
                + "inferred",
                "from its reads. Sets, queues, lists and strings start empty. Each key is checked as a separate "
                + "object.",
                "An operation that the model does not know makes its key's verdict unknown: map its name with "
                + "--rename.",
                "",
                "Consistency models for transactions, weakest first, with their aliases:",
                .. ConsistencyModels.All.Select(model => $"  {string.Join(", ", model.Aliases.Insert(0, model.Name))}"),
            ]);
    }

    private static string Choices(IHistoryModel model) => model.Consistencies.Count switch
    {
        < 2 => "",
        <= ShownChoices => $" (--consistency {string.Join('|', model.Consistencies)})",
        _ => $" (--consistency: see below; default {model.Consistencies[0]})",
    };
}
