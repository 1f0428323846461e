namespace Elastickv.Node.Transport.Peers;

/// <summary>How upstream redials a peer: gRPC's default backoff, which starts at 1 s and grows up to 120 s.</summary>
/// <param name="isMember">Whether the peer is in the group. One that was removed is dialled afresh.</param>
/// <param name="random">The source of jitter.</param>
internal sealed class RedialBackoff(Func<bool> isMember, Random random)
{
    private const double Multiplier = 1.6, Jitter = 0.2, MaxSeconds = 120;

    /// <summary>
    /// A connection that closes sooner than this counts as refused. A proxy accepts connections even if the peer's port
    /// is closed.
    /// </summary>
    private static readonly TimeSpan RefusalTime = TimeSpan.FromMilliseconds(200);

    private int _refusals;

    /// <summary>Whether redials happen automatically, rather than on the next message.</summary>
    public bool IsRetrying => _refusals > 0;

    /// <summary>Returns the delay before the next dial, given how long the last connection or attempt lasted.</summary>
    public TimeSpan Next(TimeSpan lasted)
    {
        _refusals = lasted < RefusalTime ? _refusals + 1 : 0;

        // The first may have been a reset of a good connection.
        if (_refusals < 2)
            return TimeSpan.Zero;
        var seconds = Math.Min(Math.Pow(Multiplier, _refusals - 2), MaxSeconds);
        return TimeSpan.FromSeconds(seconds * (1 + (Jitter * ((2 * random.NextDouble()) - 1))));
    }

    public void ResetIfRemoved() => _refusals = isMember() ? _refusals : 0;
}
