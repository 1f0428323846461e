using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Cli.Tools.Manual;

/// <summary>Formats the fault and scenario catalogues as Markdown pages.</summary>
internal static class CataloguePages
{
    private const string Notice = "<!-- Generated from the catalogue by `make docs`. Do not edit. -->";

    public static string FormatFaults(ImmutableArray<Fault> faults) => $"""
        # Faults

        {Notice}

        `--faults` takes names, groups, `all` or `none`; a leading `-` leaves a name or a group out.

            elastickv-jepsen rollout --faults kill,pause
            elastickv-jepsen rollout --faults network
            elastickv-jepsen rollout --faults=-clock,-kill

        A fault counts as tested only if its effect was observed: see [coverage.md](coverage.md). Parameters are set in
        [plans](formats.md#planjson) and [scenario files](scenario-files.md). `elastickv-jepsen doctor` reports what this
        machine cannot inject. The last column names a planted defect that the fault brings out; "(mock)" stands
        for a bug in a mock server of the suite's own tests. A classic plan has an "opt-in" fault only if you name it.

        {string.Join("\n\n", faults.GroupBy(fault => fault.Group, StringComparer.Ordinal).Select(FormatGroup))}

        """;

    public static string FormatScenarios(ImmutableArray<Scenario> scenarios) => $"""
        # Scenarios

        {Notice}

        A scenario is a fixed sequence of rollout steps and faults that shows one kind of bug quickly. You can also
        [write your own](scenario-files.md).

            elastickv-jepsen scenario stale-leader --image IMAGE
            make repro-stale-leader

        `elastickv-jepsen scenarios` lists them with their durations. The name of a planted defect, from
        `elastickv-jepsen defects`, runs that defect in its scenario. `D-nn` and `H-nn` are explained in the
        [specification](encryption.md#14-defects-and-hazards).

        A scenario has three nodes, the workload `registers` and no faults, unless its entry names others. If encryption
        is optional, it also runs with `--no-encryption`.

        ## Expected in every scenario

        | expectation | checkers |
        |---|---|
        {string.Join('\n', Expectation.Always.Select(expected => Row(expected.Text, Code(expected.Checkers))))}

        {string.Join("\n\n", scenarios.Select(FormatScenario))}

        """;

    private static string FormatGroup(IGrouping<string, Fault> group) => $"""
        ## {group.Key}

        | fault | what it does | parameters | limits | finds |
        |---|---|---|---|---|
        {string.Join('\n', group.Select(FormatFault))}
        """;

    private static string FormatFault(Fault fault) => Row(
        $"`{fault.Name}`",
        fault.Description.Summary,
        Code(ListParameters(fault)),
        string.Join(' ', ListLimits(fault)),
        fault.Description.Proof switch { null => "(mock)", { Defect: { } name } => $"`{name}`", _ => "not shown" });

    private static IEnumerable<string> ListParameters(Fault fault) => fault.GetType().GetProperties()
        .Where(property => property.DeclaringType != typeof(Fault) && property.SetMethod is { IsPublic: true })
        .Where(property => !Attribute.IsDefined(property, typeof(JsonIgnoreAttribute)))
        .Select(property => JsonNamingPolicy.KebabCaseLower.ConvertName(property.Name))
        .Order(StringComparer.Ordinal);

    private static IEnumerable<string> ListLimits(Fault fault)
    {
        if (fault.OnlyByName)
            yield return "Opt-in.";
        if (fault.Has(FaultTraits.DrawnLast | FaultTraits.Nightly))
            yield return "Not in the gate.";
        if (fault.After is { } step)
            yield return $"After `{step}`.";
        else if (fault.NeedsEncryption)
            yield return "Needs encryption.";
        if (fault.NeedsVolumes)
            yield return "Needs a file system for each node.";
        if (fault.OptionalCall is { } call)
            yield return $"Needs the admin call `{call}`.";

        // What the machine offers depends on what is installed, so the page states only what the driver never has.
        var processes = new MachineAbilities(Delays: true, Packets: false);
        if (fault.ObstacleOn(processes) is not null)
            yield return "Needs containers.";
    }

    private static string FormatScenario(Scenario scenario)
    {
        var settings = scenario.PlanOf(seed: 0, ScenarioSetup.Usual).Settings;
        string?[] setup =
        [
            settings.Nodes == 3 ? null : $"Nodes: {settings.Nodes}.",
            settings.Workload == "registers" ? null : $"Workloads: {Code(settings.Workload.Split(','))}.",
            settings.Faults.IsEmpty ? null : $"Faults: {Code(settings.Faults)}.",
            scenario.NeedsEncryption ? null : "Encryption optional.",
            scenario.Ids.IsEmpty ? null : $"Can show: {string.Join(", ", scenario.Ids)}.",
        ];
        var facts = string.Join(' ', setup.OfType<string>());
        string[] lines =
        [
            $"## {scenario.Name}",
            "",
            scenario.Summary,
            "",
            .. ListExpectations(scenario),
            .. facts is "" ? [] : (string[])[$"- {facts}"],
        ];
        return string.Join('\n', lines);
    }

    /// <summary>A summary that says what must happen has already stated a scenario's only expectation.</summary>
    private static IEnumerable<string> ListExpectations(Scenario scenario) =>
        scenario.Expects is [var only] && scenario.Summary.Contains(" must ", StringComparison.Ordinal)
            ? [$"- Checkers: {Code(only.Checkers)}."]
            : scenario.Expects.Select(expected => $"- Expects: {expected.Text} ({Code(expected.Checkers)})");

    private static string Code(IEnumerable<string> names) => string.Join(", ", names.Select(name => $"`{name}`"));

    private static string Row(params string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", @"\|", StringComparison.Ordinal)))} |";
}
