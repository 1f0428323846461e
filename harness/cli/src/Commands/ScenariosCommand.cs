using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>scenarios</c>: lists the built-in scenarios, exports one, or prints the file schema.</summary>
internal static class ScenariosCommand
{
    private const string Summary = "List the built-in scenarios, each with the duration of its steps (starting and checking the "
        + "cluster take extra) and the hazards and defects that it covers. Or export a scenario file.";

    public static Command Create()
    {
        var schema = new Option<bool>("--schema") { Description = "Prints the JSON schema of scenario files." };
        var export = new Option<string?>("--export")
        {
            Description = "Prints a scenario file made from a built-in scenario, a run's folder or a plan file.",
            HelpName = "source",
        };
        var command = new Command("scenarios", Summary) { schema, export };
        command.SetAction(parsed => parsed.InvocationConfiguration.Output.Write((parsed.GetValue(schema), parsed.GetValue(export)) switch
        {
            (true, null) => ScenarioSchema.Format(),
            (false, { } source) => Export(source),
            (false, null) => string.Concat(ScenarioCatalogue.All.Select(Line)),
            _ => throw new BadInputException("--schema and --export cannot be combined: give one of them."),
        }));
        return command;
    }

    public static string Export(string source)
    {
        if (ScenarioCatalogue.All.FirstOrDefault(scenario => scenario.Name == source) is { } builtIn)
            return ScenarioExport.Format(builtIn);
        var path = Directory.Exists(source) ? new RunFolder(source).Plan : source;
        if (!File.Exists(path))
            throw new BadInputException($"--export {source} is not a built-in scenario, a run's folder or a plan file: name one, such as store/latest.");
        var plan = PlanFile.Read(path, FaultCatalogue.All);
        var origin = plan.Scenario is { } card ? $"the scenario {card.Name}" : "a random plan";
        return ScenarioExport.Format(plan, $"Saved from a run of {origin}.");
    }

    private static string Line(Scenario scenario) =>
        $"{scenario.Name,-28} {scenario.Summary} {FormatDuration(scenario)} {string.Join(' ', scenario.Ids)}\n";

    /// <summary>Formats a scenario's estimated duration on an idle machine, excluding startup and checking.</summary>
    private static string FormatDuration(Scenario scenario) =>
        string.Create(CultureInfo.InvariantCulture, $"About {Math.Ceiling(PlanTimes.Estimate(scenario.PlanOf(0, ScenarioSetup.Usual)).TotalSeconds)} s.");
}
