using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.RedisModel;

/// <summary>Sends the commands of one operation and puts their replies into its steps.</summary>
internal sealed class RedisProgramSender(RedisSession session, Invocation invocation)
{
    /// <summary>
    /// A Lua script that runs the length-prefixed commands in ARGV. It returns errors as data, because client libraries
    /// throw on an error inside an array.
    /// </summary>
    public const string Script = """
        local replies, at = {}, 1
        while at <= #ARGV do
          local last = at + tonumber(ARGV[at])
          local reply = redis.pcall(unpack(ARGV, at + 1, last))
          if type(reply) == 'table' and reply.err then reply = {{'error', reply.err}} end
          replies[#replies + 1] = reply
          at = last + 1
        end
        return replies
        """;

    /// <summary>
    /// Prefixes of errors that are a command's regular result, rather than a sign of cluster trouble.
    /// </summary>
    private static readonly ImmutableArray<string> CommandErrors =
    [
        "WRONGTYPE", "ERR syntax error", "ERR wrong number of arguments", "ERR value is not", "ERR hash value is not",
        "ERR no such key", "ERR index out of range", "ERR increment or decrement would overflow",
        "ERR resulting score is not a number", "ERR invalid expire time", "ERR The ID specified in XADD",
    ];

    private readonly string[][] _commands = CommandsIn(invocation.Value);

    private RedisAccess Access => invocation.Function == FunctionName.Read ? RedisAccess.Read : RedisAccess.Write;

    /// <summary>Extracts each command's name and arguments from an operation's value.</summary>
    public static string[][] CommandsIn(OperationValue steps) =>
        [.. steps.Items!.Value.Select(step => step.Items!.Value[..^1].Select(word => word.Text!).ToArray())];

    public static OperationValue Convert(RespReply reply) => reply.Kind switch
    {
        _ when reply.IsNil => OperationValue.Nil,
        RespKind.Error => RedisHistory.Error(reply.Text!),
        RespKind.Integer => OperationValue.Of(reply.Integer),
        RespKind.Array => OperationValue.Of([.. reply.Items.Select(Convert)]),
        _ => OperationValue.Of(reply.Text!),
    };

    public async Task<Completion> SendAsync(CancellationToken cancellationToken)
    {
        switch (invocation.Function)
        {
            case RedisHistory.Multi:
                RespCommand[] queued = [.. _commands.Select(words => RespCommand.Of(words))];
                return CompleteAll(await session.ExchangeAsync(queued, cancellationToken), RedisSession.Exec);
            case RedisHistory.Script:
                var script = CreateScript();
                return CompleteAll(await session.ExchangeAsync(script, cancellationToken), script);
            default:
                return await SendEachAsync(cancellationToken);
        }
    }

    private static bool IsCommandError(string error) =>
        CommandErrors.Any(start => error.StartsWith(start, StringComparison.Ordinal));

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);

    private async Task<Completion> SendEachAsync(CancellationToken cancellationToken)
    {
        var replies = new List<OperationValue>();
        foreach (var command in _commands.Select(words => RespCommand.Of(words)))
        {
            var exchange = await session.ExchangeAsync(command, cancellationToken);
            var step =
                exchange is RespExchange.Answered { Reply: { IsError: true } error } && IsCommandError(error.Text!)
                ? new Completion(OperationType.Ok, Convert(error))
                : RedisSession.Complete(invocation, Access, exchange, command, reply => Convert(reply));
            if (step.Type != OperationType.Ok)
                return replies.Count == 0
                    ? step
                    : Completion.Unknown(step.Failure, FillSteps([.. replies, OperationValue.Nil]), step.Error);
            replies.Add(step.Value);
        }

        return Succeed(replies);
    }

    /// <summary>
    /// Converts a transaction's or script's array reply. A cluster error in it makes the outcome indeterminate, since
    /// some commands may have run.
    /// </summary>
    private Completion CompleteAll(RespExchange exchange, RespCommand command)
    {
        var whole = RedisSession.Complete(
            invocation, Access, exchange, command, reply =>
                reply.Items.Length == _commands.Length ? Convert(reply) : null);
        if (whole.Type != OperationType.Ok)
            return whole;
        var replies = whole.Value.Items!.Value;
        return replies.Select(RedisHistory.ErrorOf)
            .FirstOrDefault(text => text is not null && !IsCommandError(text)) is { } error
            ? Completion.Unknown(Failure.NodeError, invocation.Value, error)
            : Succeed(replies);
    }

    private RespCommand CreateScript()
    {
        string[] keys =
        [
            .. _commands.SelectMany(words => words)
                .Where(word => word.Contains($"{invocation.Key}.", StringComparison.Ordinal))
                .Distinct(StringComparer.Ordinal),
        ];
        return RespCommand.Of(
            ["EVAL", Script, Format(keys.Length), .. keys,
                .. _commands.SelectMany(words => words.Prepend(Format(words.Length)))]);
    }

    private Completion Succeed(IEnumerable<OperationValue> replies) => new(OperationType.Ok, FillSteps(replies));

    private OperationValue FillSteps(IEnumerable<OperationValue> replies) =>
        OperationValue.Of([.. invocation.Value.Items!.Value.Zip(
            replies, (step, reply) => OperationValue.Of([.. step.Items!.Value[..^1], reply]))]);
}
