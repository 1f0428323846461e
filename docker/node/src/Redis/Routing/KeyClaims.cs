namespace Elastickv.Node.Redis.Routing;

/// <summary>
/// Simulates optimistic write conflicts: a write conflicts with one in flight on the same key, or one that another
/// client began within the window. Thread-safe.
/// </summary>
/// <param name="window">The simulated minimum commit duration.</param>
internal sealed class KeyClaims(TimeSpan window, TimeProvider time)
{
    private const int PruneAt = 1024;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Claim> _claims = new(StringComparer.Ordinal);

    /// <summary>Claims all keys or none.</summary>
    /// <param name="client">The connection, or null if requests do not belong to one.</param>
    public bool TryClaim(IReadOnlyList<string> keys, object? client)
    {
        lock (_lock)
        {
            if (keys.Any(key => _claims.TryGetValue(key, out Claim claim) && Conflicts(claim, client)))
                return false;

            if (_claims.Count >= PruneAt)
                Prune();

            foreach (string key in keys)
                _claims[key] = new Claim(client, time.GetTimestamp(), IsInFlight: true);

            return true;
        }
    }

    /// <summary>Ends a write that has claimed these keys.</summary>
    public void Release(IReadOnlyList<string> keys)
    {
        lock (_lock)
        {
            foreach (string key in keys)
                _claims[key] = _claims[key] with { IsInFlight = false };
        }
    }

    private bool Conflicts(Claim claim, object? client) =>
        claim.IsInFlight
            || ((client is null || !client.Equals(claim.Client)) && time.GetElapsedTime(claim.Since) < window);

    private void Prune()
    {
        foreach ((string key, Claim claim) in _claims)
        {
            if (!Conflicts(claim, client: null))
                _claims.Remove(key);
        }
    }

    private readonly record struct Claim(object? Client, long Since, bool IsInFlight);
}
