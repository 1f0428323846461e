namespace Elastickv.Node.Consensus.Proposals;

/// <summary>A proposal and the task for its outcome. Continuations run asynchronously.</summary>
/// <param name="leadTerm">
/// The only term in which it may be appended, since its validation may not hold later; null for any.
/// </param>
public sealed class PendingProposal(ReadOnlyMemory<byte> payload, ProposalKind kind, ulong? leadTerm = null)
{
    private readonly TaskCompletionSource<Applied> _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public ReadOnlyMemory<byte> Payload { get; } = payload;

    public ProposalKind Kind { get; } = kind;

    /// <summary>Checks whether the proposal may be appended in the given term.</summary>
    public bool FitsTerm(ulong term) => leadTerm is null || leadTerm == term;

    public Task<Applied> Completion => _completion.Task;

    /// <summary>Whether the caller cancelled before the outcome was known.</summary>
    public bool IsAbandoned => _completion.Task.IsCanceled;

    public void Complete(Applied applied) => _completion.TrySetResult(applied);

    public void Fail(Exception error) => _completion.TrySetException(error);

    /// <summary>Cancels the wait. An entry already in the log may still be applied.</summary>
    public void Abandon(CancellationToken cancellationToken) => _completion.TrySetCanceled(cancellationToken);
}
