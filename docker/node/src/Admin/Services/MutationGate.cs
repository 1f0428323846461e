using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// Serializes encryption mutations on the leader (spec §7.2). The lock is held from validation until the proposal
/// completes, even if the caller cancels.
/// </summary>
internal sealed class MutationGate(IConsensus consensus, IEncryptionState state) : IDisposable
{
    private readonly SemaphoreSlim _lock = new(1, 1);

    /// <summary>Whether a startup rotation is pending, which blocks other mutations.</summary>
    public Func<bool> IsStartupRotationPending { get; set; } = () => false;

    public async Task<T> RunAsync<T>(Func<MutationContext, CancellationToken, Task<T>> mutation, CancellationToken cancellationToken)
    {
        if (state.Kek is not null && consensus.Status.IsLeader && IsStartupRotationPending())
            throw new RpcException(RpcCode.Unavailable, "encryption: startup rotation has not completed");
        return await RunAtStartAsync(mutation, cancellationToken);
    }

    /// <summary>Runs a mutation even while a startup rotation is pending. Used by that rotation.</summary>
    public async Task<T> RunAtStartAsync<T>(Func<MutationContext, CancellationToken, Task<T>> mutation, CancellationToken cancellationToken)
    {
        KekWrapper kek = state.Kek ?? throw Refusals.NoProposer();
        await Leadership.RequireAsync(consensus, cancellationToken);
        await _lock.WaitAsync(cancellationToken);
        return await RunTurnAsync(mutation, kek, cancellationToken).WaitAsync(cancellationToken);
    }

    /// <summary>Runs an action under the mutation lock, without requiring a KEK or leadership.</summary>
    public async Task<T> RunExclusiveAsync<T>(Func<CancellationToken, Task<T>> action, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        return await RunAndReleaseAsync(action, cancellationToken).WaitAsync(cancellationToken);
    }

    /// <summary>
    /// Refuses if the sidecar was removed or put back under the running node. Calls are validated against that file, so
    /// they would admit a second bootstrap, a key id in use or an incapable member.
    /// </summary>
    public void RequireCurrentSidecar()
    {
        // A key change reaches the file before memory, so memory is read first.
        if (state.KeyChangeIndex is not 0 and var applied && state.Require().RaftAppliedIndex < applied)
            throw Refusals.FailedPrecondition("sidecar file is older than the keys in use; put the current one back");
    }

    public void Dispose() => _lock.Dispose();

    private Task<T> RunTurnAsync<T>(Func<MutationContext, CancellationToken, Task<T>> mutation, KekWrapper kek, CancellationToken cancellationToken) => RunAndReleaseAsync(
        async token =>
        {
            // Fence again, so that validation sees the mutations of earlier lock holders.
            var term = await Leadership.RequireAsync(consensus, token);
            RequireCurrentSidecar();
            return await mutation(new MutationContext(kek, term), token);
        },
        cancellationToken);

    private async Task<T> RunAndReleaseAsync<T>(Func<CancellationToken, Task<T>> action, CancellationToken cancellationToken)
    {
        try
        {
            return await action(cancellationToken);
        }
        finally
        {
            _lock.Release();
        }
    }
}
