using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Storage.Rewrite;

/// <summary>
/// Runs re-encryption steps between applied entries, each in its own batch. Must run on the store's writer thread.
/// </summary>
public sealed class RewriteSteps(RowStore rows, ValueSealer sealer)
{
    /// <summary>The key id under which this process has finished and flushed a rewrite.</summary>
    private volatile uint _durableUnder;

    internal ValueRewriter Rewriter { get; init; } = new(sealer);

    /// <summary>
    /// Whether a rewrite under the active key has started but is not known to be finished and flushed.
    /// </summary>
    public bool IsInterrupted => sealer is { IsSealing: true, State: { } state } && RewriteCursor.Exists(rows, state.KeyId) && !IsFinished;

    /// <summary>
    /// Whether every value is durably sealed under the active key. Older keys are needed until then, since a power loss
    /// can undo unflushed rewrites and log replay does not redo them.
    /// </summary>
    public bool IsFinished => sealer is { IsSealing: true, State: { } state } && _durableUnder == state.KeyId && RewriteCursor.Read(rows, state.KeyId).IsFinished;

    /// <exception cref="EncryptionException">A row does not open, or too many writes were made under the key. Nothing of the step is kept.</exception>
    /// <exception cref="InvalidOperationException">The storage envelope is not active.</exception>
    public RewriteStep Run(int maxRows)
    {
        if (sealer.State is { Nonces.AdmissionStopped: true })
            throw new EncryptionException(EncryptionError.WriteAdmissionStopped);
        RewriteStep step;
        using (var batch = rows.BeginBatch())
        {
            step = Rewriter.Step(batch, maxRows);
            batch.Commit();
        }

        // Flush, and purge overwritten pages from SQLite's WAL. If a reader blocks this, the next call retries.
        if (!step.IsFinished || !rows.TryScrub())
            return step with { IsFinished = false };
        _durableUnder = sealer.State!.KeyId;
        return step;
    }
}
