using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Performs rollout steps through the current leader, with retries, and records every attempt. Resolves unknown
/// outcomes by reading the leader's sidecar state.
/// </summary>
internal sealed class RolloutDriver(
    IClusterControl control, ImmutableDictionary<string, IRolloutCall> calls, Timeline timeline, PhaseLog phases, TimeProvider time)
{
    /// <summary>Part of the error with which upstream refuses the Raft cutover on a multi-group cluster.</summary>
    internal const string NeedsOneGroup = "requires exactly one shard group";

    private const string LogStaysClear =
        "the node refuses it with several Raft groups, so values stay readable in the Raft logs";

    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StateLimit = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TransferLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PauseBetweenAttempts = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The number of consecutive refusals after which leadership is transferred, in case the leader is stuck (spec
    /// §3.5).
    /// </summary>
    private const int RefusalsBeforeTransfer = 10;

    /// <summary>
    /// The largest multiple of the timeout given to a leader that keeps timing out, since it may only be slow.
    /// </summary>
    private const int MaxTimeoutFactor = 4;

    /// <summary>
    /// The retry delay for retirements, longer because each attempt makes every node decrypt all its data.
    /// </summary>
    private static readonly TimeSpan PauseBetweenRetirements = TimeSpan.FromMilliseconds(400);

    /// <summary>How long a refused step is retried once it is known to be legal on a healthy cluster.</summary>
    private static readonly TimeSpan ConfirmationTime = TimeSpan.FromSeconds(6);

    private readonly HashSet<string> _done = new(StringComparer.Ordinal);
    private bool _isRewritten;

    /// <summary>
    /// Whether the rollout can now enter <c>Phase.Rewritten</c>, in which no old cleartext may remain. False once that
    /// phase is reached.
    /// </summary>
    internal bool MayEndCleartext => !_isRewritten && Phase.CanBeRewritten(_done.Contains);

    /// <summary>The factory for post-rollout rotations and retirements.</summary>
    internal LifecycleCalls? Lifecycle { get; init; }

    /// <summary>
    /// Whether the Raft cutover is unsupported, so that the log stays unencrypted. Later steps still run.
    /// </summary>
    internal bool LogIsClear { get; private set; }

    /// <summary>Whether the cluster has several Raft groups.</summary>
    internal bool HasGroups { get; init; }

    /// <summary>Scales the timeouts of the calls.</summary>
    public NodeProfile Profile { get; init; } = NodeProfile.Assumed;

    /// <summary>
    /// Performs a rollout step and returns whether it took effect in time. Invokes <paramref name="begun"/> just before
    /// the first admin call.
    /// </summary>
    public Task<bool> TakeAsync(string action, TimeSpan limit, Action begun, CancellationToken cancellationToken) =>
        TakeAsync(
            new RolloutStep { Id = action, Action = action, When = new Trigger() },
            limit, begun, () => Task.FromResult(false), cancellationToken);

    /// <summary>
    /// Performs a plan's rollout step and returns whether it took effect. A step with an explicit key starts no new
    /// phase.
    /// </summary>
    /// <param name="isOwed">Finds out whether the step is legal and the cluster healthy.</param>
    internal async Task<bool> TakeAsync(
        RolloutStep step, TimeSpan limit, Action begun, Func<Task<bool>> isOwed, CancellationToken cancellationToken)
    {
        var action = step.Action;
        var isRewrapped = step.Key is not null && _done.Contains(RolloutAction.RewrapKeys)
            && await Lifecycle!.UsesNextKekAsync(cancellationToken);
        var call = step.Key is { } key ? Lifecycle!.Create(action, key, isRewrapped) : calls[action];
        timeline.Record(RunEventKind.RolloutBegin, action);
        var first = await RepeatAsync(call, limit, begun, cancellationToken);
        var ended = first with { Refusal = null };
        begun();
        try
        {
            if (first.Refusal is not null && await isOwed())
                ended = await ConfirmAsync(call, first, isOwed, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The step stays undecided.
        }

        // Whatever its words, that refusal is by design.
        if (HasGroups && action == RolloutAction.EnableRaftEnvelope && ended.Refusal is not null)
        {
            LogIsClear = true;
            ended = ended with { Result = RolloutResult.Unsupported, Note = LogStaysClear, Refusal = null };
        }

        var isDone = ended.Result == RolloutResult.Done;
        if (isDone)
            _done.Add(action);
        // Only a retired storage key shows that the snapshots from before the rewrite are gone.
        if (isDone && step.Key is null && RolloutPhase.Of(action) is { } phase
            && (phase != Phase.Rewritten || _done.Contains(RolloutAction.RetireStorage)))
        {
            Reach(phase);
        }

        timeline.RecordData(RunEventKind.RolloutEnd, action, [], ended);
        return isDone;
    }

    internal void Reach(string phase)
    {
        if (phase == Phase.Rewritten && !MayEndCleartext)
            return;
        _isRewritten |= phase == Phase.Rewritten;
        phases.Reach(phase);
    }

    /// <summary>
    /// Checks whether retrying after a gRPC Unimplemented response is pointless. A retry can help the capability check,
    /// which also queries other nodes. It can also help a rollout call whose leader is not yet upgraded.
    /// </summary>
    private static bool IsUnimplementedFinal(INode leader, string action) => RolloutAction.Afterwards.Contains(action)
        || (action != RolloutAction.ConfirmCapability && !leader.IsOnPreviousBuild);

    /// <summary>
    /// Retries a refused rollout step to confirm that a healthy cluster keeps refusing it. Re-encryption that is still
    /// making progress does not count as refused.
    /// </summary>
    private async Task<RolloutEnded> ConfirmAsync(
        IRolloutCall call, RolloutEnded first, Func<Task<bool>> isOwed, CancellationToken cancellationToken)
    {
        var again = await RepeatAsync(call, Profile.ScaleTimeout(ConfirmationTime), () => { }, cancellationToken);
        var isRefused = again.Refusal is not null && (call is not RewriteCall || again.Refusal == first.Refusal)
            && await isOwed();
        return again with { Attempts = first.Attempts + again.Attempts, Refusal = isRefused ? again.Refusal : null };
    }

    private async Task<RolloutEnded> RepeatAsync(IRolloutCall call, TimeSpan limit, Action begun, CancellationToken end)
    {
        using var deadline = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, end);
        var cancellationToken = either.Token;
        var (attempts, refusals) = (0, 0);
        string? refusal = null;
        var timeouts = new Dictionary<string, int>(StringComparer.Ordinal);
        try
        {
            var pause = call is RetireCall ? PauseBetweenRetirements : PauseBetweenAttempts;
            var ended = await Repeat.UntilAsync(
                OnceAsync, end => end is not null, pause, Timeout.InfiniteTimeSpan, time, cancellationToken);
            return ended! with { Attempts = attempts };
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return new RolloutEnded(RolloutResult.NotDone) { Attempts = attempts, Refusal = refusal };
        }

        async Task<RolloutEnded?> OnceAsync(CancellationToken stop)
        {
            if (await control.FindLeaderAsync(LeaderLimit, stop) is not { } leader)
                return null;
            attempts++;
            var factor = Math.Min(1 + timeouts.GetValueOrDefault(leader.Id), MaxTimeoutFactor);
            var (error, note) = await AttemptAsync(call, leader, factor, begun, stop);
            if (error is null)
                return new RolloutEnded(RolloutResult.Done) { Note = note, StorageKey = call.StorageKey, RaftKey = call.RaftKey };
            if (error == GrpcStatus.Unimplemented && IsUnimplementedFinal(leader, call.Action))
            {
                LogIsClear |= call.Action == RolloutAction.EnableRaftEnvelope;
                return new RolloutEnded(RolloutResult.Unsupported)
                {
                    Note = RolloutAction.OptionalCall(call.Action) is { } name
                        ? Profile.Features.DescribeMissing(name)
                        : null,
                };
            }

            if (error == GrpcStatus.FailedPrecondition && (note.Contains(NeedsOneGroup, StringComparison.Ordinal)
                || Inventory.Current.Rewords(NeedsOneGroup, note)))
            {
                LogIsClear = true;
                return new RolloutEnded(RolloutResult.Unsupported) { Note = LogStaysClear };
            }

            if (error == GrpcStatus.DeadlineExceeded)
                timeouts[leader.Id] = factor;
            refusal = error is GrpcStatus.DeadlineExceeded or GrpcStatus.Unavailable ? null : note;
            refusals = error == GrpcStatus.FailedPrecondition ? refusals + 1 : 0;
            if (refusals > 0 && refusals % RefusalsBeforeTransfer == 0)
                await TransferAsync(leader, stop);
            return null;
        }
    }

    private async Task<(GrpcStatus? Error, string Note)> AttemptAsync(
        IRolloutCall call, INode leader, int timeoutFactor, Action begun, CancellationToken cancellationToken)
    {
        try
        {
            var state = await SidecarState.OfAsync(control, leader, Profile.ScaleTimeout(StateLimit) * timeoutFactor, cancellationToken);
            if (call.HasTakenEffect(state))
                return (null, $"{SidecarState.Keys(state)}the sidecar of {leader.Id} shows that an earlier attempt took effect");
            var timeout = Profile.ScaleTimeout(call.Limit) * timeoutFactor;
            var prepared = await call.PrepareAsync(leader, state, timeout, cancellationToken);
            begun();
            await prepared.Send(leader, timeout, cancellationToken);
            timeline.RecordData(RunEventKind.RolloutAttempt, call.Action, [leader.Id], new RolloutAttempted(null, null));
            return (null, $"{prepared.Detail}, through {leader.Id}");
        }
        catch (GrpcException exception)
        {
            var failed = new RolloutAttempted($"{exception.Status}", exception.Message);
            timeline.RecordData(RunEventKind.RolloutAttempt, call.Action, [leader.Id], failed);
            return (exception.Status, exception.Message);
        }
    }

    private async Task TransferAsync(INode leader, CancellationToken cancellationToken)
    {
        var answer = "ok";
        try
        {
            await control.TransferLeadershipAsync(leader, Profile.ScaleTimeout(TransferLimit), cancellationToken);
        }
        catch (GrpcException exception)
        {
            answer = exception.Message;
        }

        timeline.Record(RunEventKind.Note, "transfer-from-refusing-leader", [leader.Id], answer);
    }
}
