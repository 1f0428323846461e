using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus.Loop;

/// <summary>Tracks callers waiting for a leadership transfer. Owned by the Raft loop.</summary>
internal sealed class LeadershipTransfers(RaftCore core)
{
    private readonly List<(ulong Term, TaskCompletionSource<TransferOutcome> Waiter)> _waiting = [];

    /// <summary>Registers a waiter for a transfer that the core has started.</summary>
    public void Add(TaskCompletionSource<TransferOutcome> waiter) => _waiting.Add((core.Term, waiter));

    /// <summary>Completes the waiters whose transfer has succeeded or been aborted.</summary>
    public void Settle()
    {
        _waiting.RemoveAll(transfer =>
        {
            var stillLeads = core.Role == Role.Leader && core.Term == transfer.Term;
            if (stillLeads && core.IsTransferring)
                return false;
            transfer.Waiter.TrySetResult(stillLeads ? TransferOutcome.GivenUp : TransferOutcome.HandedOver);
            return true;
        });
    }

    public void FailAll(Exception error)
    {
        foreach (var (_, waiter) in _waiting)
            waiter.TrySetException(error);
        _waiting.Clear();
    }
}
