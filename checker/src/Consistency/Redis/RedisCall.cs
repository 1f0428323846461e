using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>A history operation parsed into Redis commands and their replies.</summary>
/// <param name="Steps">Its commands, without those that the node does not support; default if it is malformed.</param>
/// <param name="Time">What the server's clock may have shown while it ran.</param>
internal sealed record RedisCall(Call Call, ImmutableArray<RedisStep> Steps, TimeRange Time)
{
    public bool IsMalformed => Steps.IsDefault;

    public bool IsTransaction => Call.Function is RedisHistory.Multi or RedisHistory.Script;

    public IEnumerable<RedisCommand> Commands => IsMalformed ? [] : Steps.Select(step => step.Command);

    public bool IsReadOnly => !IsMalformed && Commands.All(command => command.IsReadOnly);

    /// <summary>Whether the call must be checked, because it returned a result or may have changed data.</summary>
    public bool Matters =>
        Call.Outcome != OperationType.Fail && (IsMalformed || (!Steps.IsEmpty && (Call.IsOk || !IsReadOnly)));

    /// <summary>Whether Redis refuses the whole transaction while queueing it.</summary>
    public bool IsAborted => Call.Function == RedisHistory.Multi && Commands.Any(command => command.HasWrongArity);

    /// <param name="clocksUntil">See <see cref="TouchedClocks"/>; null if the clocks were never touched.</param>
    public static RedisCall Parse(Call call, long? clocksUntil) =>
        new(call, ParseSteps(call), TimeRange.During(call, clocksUntil));

    private static ImmutableArray<RedisStep> ParseSteps(Call call)
    {
        var isExpected = call.Function switch
        {
            FunctionName.Read or RedisHistory.Command => call.Value.Count == 1,
            RedisHistory.Multi or RedisHistory.Script or RedisHistory.Sequence => call.Value.Count >= 0,
            _ => false,
        };
        var steps = WithTexts(call.Value).Items ?? [];
        if (!isExpected || !steps.All(IsStep))
            return default;

        return
        [
            .. steps
                .Select((step, position) => (Words: step.Items!.Value, Position: position))
                .Where(step => !IsUnsupported(step.Words[^1]))
                .Select(step => new RedisStep(
                    new RedisCommand([.. step.Words[..^1].Select(word => word.Text ?? word.ToString())]),
                    step.Words[^1],
                    step.Position)),
        ];
    }

    /// <summary>Converts EDN keywords and symbols to strings, recursively.</summary>
    private static OperationValue WithTexts(OperationValue value) => value switch
    {
        { Items: { } items } => OperationValue.Of([.. items.Select(WithTexts)]),
        { IsWord: true } => OperationValue.Of(value.Text ?? value.ToString()),
        _ => value,
    };

    private static bool IsStep(OperationValue step) =>
        step.Count >= 2 && step.Items!.Value[..^1].All(word => word.Text is not null || word.IsNumber);

    private static bool IsUnsupported(OperationValue reply) => RedisReply.ErrorOf(reply) is { } error
        && ErrorTexts.IsUnknownCommand(error);
}
