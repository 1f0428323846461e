using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Scripts;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Redis.Routing;

/// <summary>
/// Executes requests on the leader: writes through the log, and reads from the local store after a read fence.
/// </summary>
internal sealed class LocalLeader(
    IConsensus consensus,
    IConsensus forwarded,
    ISnapshotStore store,
    ITimestampSource clock,
    ReadFence fence,
    RedisServerOptions options,
    TimeProvider time)
{
    private const int ConflictAttempts = 50;

    private readonly ScriptCache _scripts = new();
    private readonly KeyClaims _claims = new(options.ConflictWindow, time);

    /// <summary>Waits until reads of the local store are linearizable.</summary>
    /// <inheritdoc cref="ReadFence.WaitAsync"/>
    public ValueTask FenceAsync(FenceWaiter waiter) => fence.WaitAsync(waiter);

    /// <summary>
    /// Answers a read from the local store. The caller must first wait until local reads are linearizable.
    /// </summary>
    public void Read(CommandSpec spec, Arguments arguments, RespWriter reply)
    {
        int start = reply.Length;
        ulong now = clock.Next();
        try
        {
            if (spec.PointRead?.Invoke(new ReadView(store, now), arguments, reply) == true)
                return;
            using IStoreSnapshot snapshot = store.OpenSnapshot();
            spec.Read!(new ReadView(snapshot, now), arguments, reply);
        }
        catch (Exception e)
        {
            reply.Truncate(start);
            reply.Error(e is CommandException ? e.Message : options.Seams.ErrorText(ErrorReplies.Refused(e.Message)));
        }
    }

    public Task<RouteOutcome> AttemptAsync(RoutedRequest request, CancellationToken cancellationToken) =>
        options.Shards is not null ? ProposeAsync(request, cancellationToken)
        : request.IsRead ? ReadAsync(request)
        : options.ConflictWindow > TimeSpan.Zero ? ProposeOptimisticallyAsync(request, cancellationToken)
        : ProposeAsync(request, cancellationToken);

    /// <summary>Returns NOSCRIPT or NOTLEADER for a script on a follower that does not forward scripts.</summary>
    public RouteOutcome RefuseScript(Arguments command) =>
        RouteOutcome.NotDone(
            _scripts.Resolve(command).Is(0, "EVALSHA"u8) ? ScriptCache.Unknown : ErrorReplies.NotLeading);

    private async Task<RouteOutcome> ReadAsync(RoutedRequest request)
    {
        try
        {
            await fence.WaitAsync(new FenceWaiter());
        }
        catch (NotLeaderException e)
        {
            return RouteOutcome.NotDone(NotLeader(e));
        }
        catch (OperationCanceledException)
        {
            return RouteOutcome.Failed(ErrorReplies.DeadlineExceeded);
        }

        using var reply = new RespWriter(options.Limits.MaxReplyBytes);
        Read(request.Read!, request.Commands[0], reply);
        return RouteOutcome.Done(reply.Written.ToArray());
    }

    /// <summary>
    /// Proposes a write with simulated conflict retries. Each failed attempt appends a no-op entry and takes a commit's
    /// time.
    /// </summary>
    private async Task<RouteOutcome> ProposeOptimisticallyAsync(
        RoutedRequest request, CancellationToken cancellationToken)
    {
        string[] keys = [.. request.Commands.SelectMany(command => WrittenKeys.Of(command, options.Inner))];
        int attempts = options.Inner.Find(request.Commands[0][0])?.ConflictAttempts ?? ConflictAttempts;
        while (!_claims.TryClaim(keys, request.Client))
        {
            Task commit = Task.Delay(options.ConflictWindow, time, CancellationToken.None);
            RouteOutcome lost = await ProposeAsync(request with { Commands = [], IsMulti = false }, cancellationToken);
            if (lost.Error is not null)
                return lost;

            if (--attempts == 0)
                return RouteOutcome.Failed(ErrorReplies.RetryLimit);

            await commit;
        }

        try
        {
            return await ProposeAsync(request, cancellationToken);
        }
        finally
        {
            _claims.Release(keys);
        }
    }

    private async Task<RouteOutcome> ProposeAsync(RoutedRequest request, CancellationToken cancellationToken)
    {
        try
        {
            byte[] payload = ReplicatedRequest.Encode(clock.Next(), [.. request.Commands.Select(_scripts.Resolve)], request.IsMulti);
            if (options.Shards is { } shards)
                return RouteOutcome.Done(await shards.ExecuteAsync(
                    Replicated.Request.Parser.ParseFrom(payload.AsSpan(1)), cancellationToken));
            Applied applied = await (request.IsForwarded ? forwarded : consensus).ProposeAsync(payload, ProposalKind.User, cancellationToken);
            return RouteOutcome.Done((ReadOnlyMemory<byte>)applied.Reply!);
        }
        catch (Exception e) when (OutcomeOf(e) is { } outcome)
        {
            return outcome;
        }
    }

    private string NotLeader(Exception e) => ErrorReplies.NotLeader(options.NotLeaderReason(e.Message));

    /// <summary>Maps a proposal's exception to the client's outcome; null if it is unexpected.</summary>
    private RouteOutcome? OutcomeOf(Exception e) => e switch
    {
        NotLeaderException { MayHaveHappened: true } => RouteOutcome.Failed(NotLeader(e)),
        NotLeaderException => RouteOutcome.NotDone(NotLeader(e)),
        CutoverInProgressException when options.WaitsForCutover => RouteOutcome.NotDone(ErrorReplies.Refused(e.Message)),

        // Refused before it was proposed.
        ProposalsFullException or ProposalTooLargeException or EncryptionException or CutoverInProgressException =>
            RouteOutcome.Failed(ErrorReplies.Refused(e.Message)),
        OperationCanceledException => RouteOutcome.Failed(ErrorReplies.DeadlineExceeded),
        _ => null,
    };
}
