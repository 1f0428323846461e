using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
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

    public IEnumerable<Option> All => [_arguments, _variables, _unencrypted];

    /// <exception cref="BadInputException">A variable is not of the form NAME=VALUE.</exception>
    public NodeSetup Read(ParseResult parsed) => new()
    {
        Arguments = [.. parsed.GetValue(_arguments) ?? []],
        Variables = ImmutableSortedDictionary<string, string>.Empty.SetItems((parsed.GetValue(_variables) ?? []).Select(ParseVariable)),
        Unencrypted = parsed.GetValue(_unencrypted),
    };

    private static KeyValuePair<string, string> ParseVariable(string text) => text.Split('=', 2) is [{ Length: > 0 } name, var value]
        ? KeyValuePair.Create(name, value)
        : throw new BadInputException($"--node-env {ShellWords.Quote(text)} sets no variable: write NAME=VALUE.");
}
