using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>The options that change how every node is started.</summary>
internal sealed class NodeSetupOptions
{
    private readonly Option<string[]> _arguments = new("--node-arg")
    {
        Description = "Adds an argument to every node's command line, as in --node-arg=--redisLuaMaxIdleStates=8. Can be repeated. It is stored in the plan.",
    };

    private readonly Option<string[]> _variables = new("--node-env")
    {
        Description = "Sets NAME=VALUE in every node's environment. Can be repeated. It is stored in the plan, so give no secrets.",
    };

    private readonly Option<bool> _unencrypted = new("--no-encryption")
    {
        Description = "Starts the nodes without encryption flags and leaves out the rollout, so that encryption bugs hide no others.",
    };

    private readonly Option<int?> _groups = new("--groups")
    {
        Description = $"Number of Raft groups, 1 to {ShardLayout.MaxGroups}. "
            + "With several, values stay readable in the Raft logs. [default: 1]",
    };

    private readonly Option<string?> _kekService = new("--kek-service")
    {
        Description = "Keeps the KEK in a key service that the suite starts: vault, aws (moto_server) or gcp (built in). [default: a file]",
    };

    private readonly Option<bool> _keysInScope = new("--keys-in-scope")
    {
        Description =
            "Makes user data that is readable in row keys a violation. The workload key-parts writes such data.",
    };

    public IEnumerable<Option> All => [_arguments, _variables, _unencrypted, _groups, _kekService, _keysInScope];

    public static string NameOf(KeyServiceKind service) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{service}");

    /// <exception cref="BadInputException">A variable is not of the form NAME=VALUE.</exception>
    public NodeSetup Read(ParseResult parsed) => new()
    {
        Arguments = [.. parsed.GetValue(_arguments) ?? []],
        Variables = ImmutableSortedDictionary<string, string>.Empty.SetItems((parsed.GetValue(_variables) ?? []).Select(ParseVariable)),
        Unencrypted = parsed.GetValue(_unencrypted),
        Groups = parsed.GetValue(_groups) is var groups and not 1 ? groups : null,
        KekService = parsed.GetValue(_kekService) is { } name ? ParseService(name) : null,
        KeysInScope = parsed.GetValue(_keysInScope),
    };

    private static KeyValuePair<string, string> ParseVariable(string text) => text.Split('=', 2) is [{ Length: > 0 } name, var value]
        ? KeyValuePair.Create(name, value)
        : throw new BadInputException($"--node-env {ShellWords.Quote(text)} sets no variable: write NAME=VALUE.");

    private static KeyServiceKind ParseService(string name) =>
        Enum.GetValues<KeyServiceKind>().Where(service => NameOf(service) == name).Cast<KeyServiceKind?>()
            .FirstOrDefault()
        ?? throw new BadInputException($"--kek-service {ShellWords.Quote(name)} is unknown: use vault, aws or gcp.");
}
