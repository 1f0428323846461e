using System.Text.Json;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The options that change how every node is started.</summary>
internal sealed class NodeSetupOptions : SettingOptions
{
    public const string FeaturesOption = $"--{FeatureSet.Key}";

    public NodeSetupOptions()
    {
        Add<string>(
            "--defect",
            $"Plants a defect in the reference node, to show that it is found; {Executable.Name} defects lists them.",
            (settings, name) => settings with { Defect = name });
        Add<string[]>(
            "--node-arg",
            "Adds an argument to every node's command line, as in --node-arg=--redisLuaMaxIdleStates=8. "
            + "Can be repeated. It is stored in the plan.",
            (settings, arguments) => settings with { NodeArgs = [.. settings.NodeArgs, .. arguments] });
        Add<string[]>(
            MaskedVariables.Option,
            "Sets NAME=VALUE in every node's environment; NAME alone passes on your own value. Can be repeated. "
            + "Reports mask the value, but the plan stores it.",
            (settings, texts) => settings with { NodeEnv = settings.NodeEnv.SetItems(ParseVariables(texts)) });
        Add<string[]>(
            FeaturesOption,
            "Declares that the build has an operation, and under which names, as in \"retire call=RetireKey\". "
            + "Can be repeated.",
            (settings, texts) => settings with { Features = PlanLimits.CheckFeatures([.. texts]) });
        Add<string>(
            "--settings-file",
            "A JSON list of your own optional settings, which --setting can name and swarm plans draw.",
            (settings, path) => settings with { UserSettings = SettingTable.Read(path) });
        Add<string[]>(
            "--setting",
            "Gives every node optional settings, such as tso,small-cache. Can be repeated.",
            (settings, names) => names.SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries))
                .Aggregate(settings, SettingTable.Add));
        Add<bool>(
            "--no-encryption",
            "Starts the nodes without encryption flags and leaves out the rollout, "
            + "so that encryption bugs hide no others.",
            (settings, on) => settings with { Unencrypted = settings.Unencrypted || on });
        Add<int>(
            "--groups",
            $"Number of Raft groups, 1 to {ShardLayout.MaxGroups}. "
            + "With several, values stay readable in the Raft logs. [default: 1]",
            (settings, count) =>
                count == 1 ? settings with { KeepsOneGroup = true } : settings with { Groups = count });
        Add<string>(
            "--kek-service",
            "Keeps the KEK in a key service that the suite starts: vault, aws (moto_server), gcp (built in) or "
            + "transit (Vault's calls, built in). [default: a file]",
            (settings, name) => settings with { KekService = ParseService(name) });
        Add<bool>(
            "--keys-in-scope",
            "Makes user data that is readable in row keys a violation. The workload key-parts writes such data.",
            (settings, on) => settings with { KeysInScope = settings.KeysInScope || on });
        Add<string>(
            "--admin-binary",
            "The elastickv-admin whose commands the scenario operator-commands tests. "
                + "[default: the one beside the node's binary, if any]",
            (settings, path) => settings with { AdminBinary = FindProgram(path) });
    }

    public static string NameOf(KeyServiceKind service) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{service}");

    private static string FindProgram(string path) =>
        File.Exists(path) && File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute)
            ? Path.GetFullPath(path)
            : throw new BadInputException(
                $"--admin-binary {ShellWords.Quote(path)} is not an executable file: "
                + "build it with go build ./cmd/elastickv-admin, or leave the option out.");

    /// <summary>Printed commands give only names, so a value that the project file adds comes first.</summary>
    private static IEnumerable<KeyValuePair<string, string>> ParseVariables(string[] texts) => texts
        .Where(text => text.Contains('=') || !texts.Any(one => one.StartsWith($"{text}=", StringComparison.Ordinal)))
        .Select(text => text.Split('=', 2) switch
        {
            [{ Length: > 0 } name, var value] => KeyValuePair.Create(name, value),
            [{ Length: > 0 } name] when Environment.GetEnvironmentVariable(name) is { } own => new(name, own),
            _ => throw new BadInputException(
                $"--node-env {ShellWords.Quote(text)} sets no variable: write NAME=VALUE, or export NAME first."),
        });

    private static KeyServiceKind ParseService(string name) =>
        Enum.GetValues<KeyServiceKind>().Where(service => NameOf(service) == name).Cast<KeyServiceKind?>()
            .FirstOrDefault()
        ?? throw new BadInputException(
            $"--kek-service {ShellWords.Quote(name)} is unknown: use vault, aws, gcp or transit.");
}
