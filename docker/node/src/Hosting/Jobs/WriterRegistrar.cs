using System.Globalization;
using Elastickv.Node.Admin.Client;
using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Encryption;
using Elastickv.Node.Logging;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Hosting.Jobs;

/// <summary>
/// Registers this process's epochs in the writer registry, at startup and after a bootstrap, cutover or rotation (spec
/// §5.4 b and c). Followers send their registration to the leader.
/// </summary>
internal sealed class WriterRegistrar(NodeCipher cipher, IConsensus consensus, RpcClient rpc, NodeLog log) : IAsyncDisposable
{
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ElectionPoll = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan ShortestBackoff = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stop = new();
    private readonly SemaphoreSlim _wake = new(0, 1);
    private (object? Sidecar, string? Leader) _seen;
    private Task _run = Task.CompletedTask;

    /// <summary>How long one attempt may take.</summary>
    public TimeSpan AttemptLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The registrations to attempt now.</summary>
    public Func<IEnumerable<Registration>> Due { get; init; } = cipher.MissingRegistrations;

    public bool LogsAsUpstream { get; init; }

    public void Start() =>
        _run = Task.WhenAll(Task.Run(RunAsync), LogsAsUpstream ? LogFailedRenewalsAsync() : Task.CompletedTask);

    /// <summary>
    /// Makes a sole voter's first attempt, before <see cref="Start"/>. It needs no peer, so the node can apply its log
    /// and register before it answers anyone. Its first replies then do not depend on timing.
    /// </summary>
    public async Task RegisterAloneAsync()
    {
        using var limit = new CancellationTokenSource(AttemptLimit);
        try
        {
            while (consensus.Status is { IsSoleVoter: true, IsLeader: false })
                await Task.Delay(ElectionPoll, limit.Token);
            if (!consensus.Status.IsSoleVoter)
                return;
            await consensus.ReadFenceAsync(limit.Token);
            foreach (var registration in Due().ToList())
                await RegisterAsync(registration);
        }
        catch (Exception e) when (e is NotLeaderException or OperationCanceledException or EncryptionException)
        {
            // The background job tries again, and logs the reason.
        }
    }

    /// <summary>
    /// Wakes the registrar if the sidecar or leader changed. Cheap; called on the Raft loop's thread.
    /// </summary>
    public void WakeIfChanged()
    {
        var now = (cipher.Sidecar, consensus.Status.LeaderId);
        if (ReferenceEquals(_seen.Sidecar, now.Sidecar) && _seen.Leader == now.LeaderId)
            return;
        _seen = now;
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _stop.Dispose();
        _wake.Dispose();
    }

    private async Task RunAsync()
    {
        var backoff = ShortestBackoff;
        string? lastError = null;
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var due = Due().ToList();
                foreach (var registration in due)
                    await RegisterAsync(registration);
                if (LogsAsUpstream && lastError is not null && due.Count == 0)
                    log.Write("INFO encryption: writer registration confirmed committed; first-write barrier released");
                (backoff, lastError) = (ShortestBackoff, null);
                await WakeOrAsync(Poll);
            }
            catch (Exception e)
            {
                // Retry on any error: giving up would leave this process writing under an unregistered epoch.
                if (_stop.IsCancellationRequested)
                    return;
                if (LogsAsUpstream)
                    LogRetry(e.Message, backoff);
                else if (lastError != e.Message)
                    log.Write($"encryption: writer registration: {e.Message}");
                lastError = e.Message;
                await WakeOrAsync(backoff);
                backoff = backoff * 2 < AttemptLimit ? backoff * 2 : AttemptLimit;
            }
        }
    }

    private void LogRetry(string error, TimeSpan backoff) => log.Write(
        $"WARN encryption: writer registration attempt failed; retrying error=\"writer registration: {error}\" "
        + (backoff.TotalSeconds < 1
            ? $"backoff={backoff.Milliseconds}ms"
            : string.Create(CultureInfo.InvariantCulture, $"backoff={backoff.TotalSeconds}s")));

    /// <summary>
    /// Logs upstream's failed clock lease renewal every second, while this node is an unregistered leader.
    /// </summary>
    private async Task LogFailedRenewalsAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            if (consensus.Status is { IsLeader: true } status && UnregisteredWriter.FindError(cipher) is { } error)
                log.Write($"WARN hlc lease renewal failed group_id=1 ceiling_ms={status.CeilingMs} err=\"{error}\"");
            await Task.Delay(Poll, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private Task WakeOrAsync(TimeSpan limit) => _wake.WaitAsync(limit, _stop.Token).ContinueWith(_ => { }, TaskScheduler.Default);

    private async Task RegisterAsync(Registration registration)
    {
        var status = consensus.Status;
        if (status.IsLeader)
            await ProposeAsync(registration);
        else if (status.LeaderAddress is { } leader)
            await AskAsync(leader, registration);
        else
            throw Proposer.NotLeader("leader not found", mayHaveHappened: false);
        log.Write(LogsAsUpstream
            ? "INFO encryption: writer registration committed; first-write barrier released "
                + $"dek_id={registration.DekId}"
            : $"encryption: registered as writer of key_id {registration.DekId} with epoch {registration.LocalEpoch}");
    }

    /// <summary>
    /// Sends a registration to the leader, and abandons the call if the leader changes. A hung call must not block a
    /// successor, which cannot propose until registered.
    /// </summary>
    private async Task AskAsync(string leader, Registration registration)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        var asked = new EncryptionAdminClient(rpc, leader, AttemptLimit)
            .RegisterWriterAsync(registration.DekId, registration.FullNodeId, registration.LocalEpoch, attempt.Token);
        while (!asked.IsCompleted && consensus.Status.LeaderAddress == leader)
            await Task.WhenAny(asked, Task.Delay(LookInterval, CancellationToken.None));
        if (asked.IsCompleted)
        {
            await asked;
            return;
        }

        await attempt.CancelAsync();
        throw Proposer.NotLeader($"{leader} leads no more", mayHaveHappened: true);
    }

    private async Task ProposeAsync(Registration registration)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        limit.CancelAfter(AttemptLimit);
        await consensus.ProposeAsync(RegistrationEntry.Encode(registration), ProposalKind.Admin, limit.Token);
    }
}
