using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Sets workloads up on a node, and keeps "unsupported" apart from "failed".</summary>
internal sealed class WorkloadSetup(SetupContext context, Func<INode, IRedisClient> connect)
{
    private const int ProbeAttempts = 2;
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    public async Task<SetupResult> SetUpAsync(MixPart part, CancellationToken cancellationToken)
    {
        var workload = part.Workload;
        if (workload.RequiredCommands.FirstOrDefault(context.AvoidedCommands.Contains) is { } required)
            return new SetupResult(SetupStatus.Avoided, $"it needs {required}, which the plan avoids");
        ImmutableArray<string> avoided =
            [.. workload.Witnesses.SelectMany(witness => witness.Commands).Distinct().Where(context.AvoidedCommands.Contains)];
        foreach (var command in context.AvoidedCommands)
            workload.Omit(command);
        var result = workload switch
        {
            RedisWorkload redis => await ProbeAsync(redis, cancellationToken),
            _ when part.Kind.Protocol is { } protocol && context.MissingProtocols.Contains(protocol) =>
                new SetupResult(SetupStatus.Unsupported, "the node's --help lists no address flag for this protocol"),
            _ => await PrepareAsync((SeparateWorkload)workload, cancellationToken),
        };
        foreach (var command in result.MissingCommands)
            workload.Omit(command);
        return result with { AvoidedCommands = avoided };
    }

    /// <summary>
    /// Checks which of a Redis workload's commands the node supports. An unanswered probe counts as supported.
    /// </summary>
    private async Task<SetupResult> ProbeAsync(RedisWorkload workload, CancellationToken cancellationToken)
    {
        foreach (var command in workload.Needs)
        {
            if (await FindUnsupportedAsync(command, cancellationToken) is { } error)
                return new SetupResult(SetupStatus.Unsupported, error);
        }

        var missing = ImmutableArray.CreateBuilder<string>();
        foreach (var name in workload.OptionalCommands)
        {
            if (await FindUnsupportedAsync(RespCommand.Of(name), cancellationToken) is not null)
                missing.Add(name);
        }

        return SetupResult.Ready with { MissingCommands = missing.DrainToImmutable() };
    }

    /// <summary>Sends a command and returns the node's unknown-command error, or null.</summary>
    private async Task<string?> FindUnsupportedAsync(RespCommand command, CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < ProbeAttempts && !context.AvoidedCommands.Contains(command.Name); attempt++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            await using var connection = connect(context.Node);
            var timeout = context.Timeout / (ProbeAttempts * 2);
            if (await connection.ExchangeAsync(command, timeout, cancellationToken) is RespExchange.Answered answered)
                return answered.Reply is { IsError: true, Text: { } error } && ErrorTexts.IsUnknownCommand(error)
                    ? error
                    : null;
        }

        return null;
    }

    private async Task<SetupResult> PrepareAsync(SeparateWorkload workload, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(context.Timeout);
        var lastError = "no answer";
        try
        {
            if (await workload.FindUnsupportedAsync(context.Node, timeout.Token) is { } answer)
                return new SetupResult(SetupStatus.Unsupported, answer);
            while (await workload.PrepareAsync(context.Node, timeout.Token) is { } error)
            {
                timeout.Token.ThrowIfCancellationRequested();
                lastError = error;
                await Task.Delay(RetryPause, timeout.Token);
            }

            return SetupResult.Ready;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new SetupResult(SetupStatus.Failed, lastError);
        }
    }
}
