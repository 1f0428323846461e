using Elastickv.Node.Admin.Services;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Logging;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Hosting.Jobs;

/// <summary>
/// Implements <c>--encryption-rotate-on-startup</c> (spec §9). A leader rotates both keys before serving clients. A
/// follower serves immediately, and rotates if it becomes leader. Keys already rotated since startup are skipped.
/// </summary>
internal sealed class StartupRotation(NodeCipher cipher, IConsensus consensus, RotateMethod rotate, NodeLog log, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LeadershipPoll = TimeSpan.FromMilliseconds(20);

    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _admitted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task _run = Task.CompletedTask;

    /// <summary>The sidecar whose active keys are to be replaced; null until that is known.</summary>
    private Sidecar? _outdated;

    /// <summary>
    /// Whether the node replaces the keys that are active when it first leads, as upstream does, instead of those with
    /// which it started.
    /// </summary>
    public bool CountsFromLeadership { get; init; }

    /// <summary>Called before an attempt that the key service failed is repeated. An exception ends the job.</summary>
    public required Action<KeyServiceException> ServiceFailed { get; init; }

    /// <summary>
    /// Whether a key still awaits its startup rotation, which blocks other key changes. Only a leader may ask.
    /// </summary>
    public bool IsPending => Pending().Any();

    /// <summary>A task that completes once <see cref="WaitBeforeServingAsync"/> has succeeded.</summary>
    public Task ClientsAdmitted => _admitted.Task;

    /// <summary>Starts the rotation, and waits until it finishes or another node is leader.</summary>
    /// <exception cref="RefusalException">No higher key id is available.</exception>
    public async Task WaitBeforeServingAsync()
    {
        _run = Task.Run(RunAsync);
        while (!_run.IsCompleted && consensus.Status is not { LeaderId: not null, IsLeader: false })
            await _run.WaitAsync(Retry, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_run.IsFaulted)
            await _run;
        _admitted.TrySetResult();
    }

    public Task CancelAsync() => _stop.CancelAsync();

    public async ValueTask DisposeAsync()
    {
        _admitted.TrySetCanceled(CancellationToken.None);
        await _stop.CancelAsync();
        await _run.ContinueWith(_ => { }, TaskScheduler.Default);
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        while (CountsFromLeadership && !_stop.IsCancellationRequested && !await ConfirmLeadershipAsync())
            await Task.Delay(LeadershipPoll, time, _stop.Token).ContinueWith(_ => { }, TaskScheduler.Default);
        while (!_stop.IsCancellationRequested && Pending().Cast<Purpose?>().FirstOrDefault() is { } purpose)
        {
            if (!consensus.Status.IsLeader || !await TryRotateAsync(purpose))
                await Task.Delay(Retry, time, _stop.Token).ContinueWith(_ => { }, TaskScheduler.Default);
        }
    }

    /// <summary>Returns true once this node leads and has applied the key changes of earlier leaders.</summary>
    private async Task<bool> ConfirmLeadershipAsync()
    {
        if (!consensus.Status.IsLeader)
            return false;
        Task fence = consensus.ReadFenceAsync(_stop.Token);
        await fence.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return fence.IsCompletedSuccessfully;
    }

    private IEnumerable<Purpose> Pending()
    {
        Interlocked.CompareExchange(ref _outdated, CountsFromLeadership ? cipher.Sidecar : cipher.AtStart, null);
        return new[] { Purpose.Storage, Purpose.Raft }.Where(purpose =>
            _outdated.Active(purpose) is not 0 and var active && cipher.Sidecar.Active(purpose) == active);
    }

    private async Task<bool> TryRotateAsync(Purpose purpose)
    {
        var sidecar = cipher.Sidecar;
        var last = sidecar.Keys.Keys.Max();
        if (last == uint.MaxValue)
            throw new RefusalException("encryption rotate-on-startup: wait before serving: key_id 4294967295 is in use, there is none above it");
        try
        {
            var isNext =
                cipher.Kek.Next is not null && !cipher.Kek.IsOwn(sidecar.Keys[sidecar.ActiveStorage].Wrapped.AsSpan());
            var request = new RotateDEKRequest
            {
                Purpose = (RotateDEKRequest.Types.Purpose)purpose,
                NewDekId = last + 1,
                WrappedNewDek = ByteString.CopyFrom(NewKey.Wrap(isNext ? cipher.Kek.Next! : cipher.Kek)),
            };
            var response = await rotate.InvokeAtStartAsync(request, _stop.Token);
            log.Write($"encryption: rotate-on-startup: {purpose.Name()} key_id {request.NewDekId} at index {response.AppliedIndex}");
            return true;
        }
        catch (Exception e) when (e is RpcException or KeyServiceException or OperationCanceledException)
        {
            if (e is KeyServiceException failure)
                ServiceFailed(failure);
            return false;
        }
    }
}
