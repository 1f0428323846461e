namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Decides whether a node has finished starting. For a joining node the gRPC port suffices, since it may open its
/// client ports only once it is a member and has a leader.
/// </summary>
/// <param name="admin">Whether the gRPC port answers.</param>
/// <param name="clients">Whether the Redis port answers.</param>
/// <param name="joins">Whether it was started with join flags.</param>
/// <param name="isWiped">Whether its disk is empty: then it cannot be a member yet.</param>
internal sealed class StartReadiness(
    Func<CancellationToken, Task<bool>> admin,
    Func<CancellationToken, Task<bool>> clients,
    bool joins,
    bool isWiped,
    TimeProvider time)
{
    /// <summary>
    /// How long a node started with join flags may take to open its client ports or exit, once its gRPC port answers.
    /// </summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private long? _adminSince;

    public async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!joins)
            return await clients(cancellationToken) && await admin(cancellationToken);
        if (!await admin(cancellationToken))
            return false;
        _adminSince ??= time.GetTimestamp();
        return isWiped || time.GetElapsedTime(_adminSince.Value) >= Grace || await clients(cancellationToken);
    }
}
