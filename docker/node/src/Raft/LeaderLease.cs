namespace Elastickv.Node.Raft;

/// <summary>
/// The leader's lease for serving reads without a quorum round (Raft dissertation §6.4.1, spec §13.2).
/// </summary>
/// <remarks>
/// A quorum that acknowledged a heartbeat elects no other leader for an election timeout after it was sent. A transfer,
/// membership change or step-down ends the lease. Only the Raft loop writes; any thread may read.
/// </remarks>
/// <param name="length">The election timeout minus a drift margin. All times use one monotonic clock's units.</param>
public class LeaderLease(long length)
{
    private long _length = length;
    private long _until = long.MinValue;
    private long _ended = long.MinValue;
    private ulong _barredTerm;

    public bool IsHeld(long now) => now < Volatile.Read(ref _until);

    /// <summary>Extends the lease after a quorum confirmed leadership and the read index was applied.</summary>
    /// <param name="askedAt">A time before the first heartbeat was sent.</param>
    public void Confirm(ulong term, long askedAt)
    {
        if (term != _barredTerm && askedAt > _ended)
            Volatile.Write(ref _until, Math.Max(_until, EndOf(askedAt, _length)));
    }

    protected virtual long EndOf(long askedAt, long lasting) => askedAt + lasting;

    /// <summary>
    /// Shortens the lease duration for a member with a shorter election timeout, and revokes the current lease. Never
    /// lengthens it.
    /// </summary>
    /// <param name="longest">The longest safe duration for that member; 0 or less disables leases.</param>
    public void Limit(long longest, long now)
    {
        if (longest >= _length)
            return;
        _length = longest;
        End(now);
    }

    /// <summary>Revokes the lease, and ignores confirmations of rounds started up to now.</summary>
    public void End(long now)
    {
        _ended = now;
        Volatile.Write(ref _until, long.MinValue);
    }

    /// <summary>
    /// Disables the lease for the rest of the term when a transfer starts, since even a delayed message could elect the
    /// successor.
    /// </summary>
    public virtual void Bar(ulong term, long now)
    {
        _barredTerm = term;
        End(now);
    }
}
