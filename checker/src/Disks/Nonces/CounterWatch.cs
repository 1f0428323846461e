using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>
/// Checks that nonce counters increase in log order for each node, epoch and key, allowing for reordered concurrent
/// proposals.
/// </summary>
/// <param name="inFlight">The tolerated decrease; 0 for a single-threaded writer.</param>
internal sealed class CounterWatch(ulong inFlight = CounterWatch.InFlight)
{
    /// <summary>
    /// The default tolerance for nonce counters that appear out of order. The largest decrease seen on real disks was
    /// 512.
    /// </summary>
    public const ulong InFlight = 1_024;

    private readonly Dictionary<(uint KeyId, ushort Node, ushort Epoch), ulong> _highest = [];

    private readonly Dictionary<(uint KeyId, ushort Node), ushort> _epochs = [];

    /// <summary>
    /// Records a nonce's epoch. Returns the writer's highest epoch so far if this one is lower, otherwise null.
    /// </summary>
    public ushort? FindEpochRegression(uint keyId, Nonce nonce)
    {
        var before = _epochs.GetValueOrDefault((keyId, nonce.Node));
        _epochs[(keyId, nonce.Node)] = Math.Max(before, nonce.Epoch);
        return nonce.Epoch < before ? before : null;
    }

    /// <summary>
    /// Records a nonce's counter. Returns the highest counter so far if this one is lower by more than the tolerance,
    /// otherwise null.
    /// </summary>
    public ulong? FindCounterRegression(uint keyId, Nonce nonce)
    {
        var writer = (keyId, nonce.Node, nonce.Epoch);
        var highest = _highest.GetValueOrDefault(writer);
        _highest[writer] = Math.Max(highest, nonce.Count);
        return nonce.Count + inFlight < highest ? highest : null;
    }
}
