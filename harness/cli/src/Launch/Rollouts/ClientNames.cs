using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal static class ClientNames
{
    public const string Strict = "strict";
    private const string Raw = "raw";
    private const string Default = "default";

    public static ClientKind Parse(string value) => value switch
    {
        Strict => ClientKind.Strict,
        Raw => ClientKind.Raw,
        Default => ClientKind.Default,
        _ => throw new BadInputException($"--client {value} is unknown: use --client {Strict}, {Raw} or {Default}."),
    };

    public static string Describe(ClientKind client) => client switch
    {
        ClientKind.Strict => "clients: StackExchange.Redis, with retries disabled",
        ClientKind.Raw => "clients: the suite's own RESP client",
        _ => "clients: StackExchange.Redis with its default settings",
    };
}
