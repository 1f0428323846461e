using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>What the user adds to every node's start. Plans store it.</summary>
internal sealed record NodeSetup
{
    public static NodeSetup Plain { get; } = new();

    public ImmutableArray<string> Arguments { get; init; } = [];

    public ImmutableSortedDictionary<string, string> Variables { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    public bool Unencrypted { get; init; }

    /// <summary>Null for one Raft group.</summary>
    public int? Groups { get; init; }

    public KeyServiceKind? KekService { get; init; }

    public bool KeysInScope { get; init; }

    /// <summary>The options that give this setup.</summary>
    public IEnumerable<string> Words =>
    [
        .. Arguments.Select(argument => $"--node-arg={argument}"),
        .. Variables.Select(variable => $"--node-env={variable.Key}={variable.Value}"),
        .. Unencrypted ? (string[])["--no-encryption"] : [],
        .. Groups is { } groups ? (string[])[$"--groups={groups}"] : [],
        .. KekService is { } service ? (string[])[$"--kek-service={NodeSetupOptions.NameOf(service)}"] : [],
        .. KeysInScope ? (string[])["--keys-in-scope"] : [],
    ];

    public PlanSettings ApplyTo(PlanSettings settings) =>
        settings with
        {
            NodeArgs = Arguments,
            NodeEnv = Variables,
            Unencrypted = Unencrypted,
            Groups = Groups,
            KekService = KekService,
            KeysInScope = KeysInScope,
        };
}
