using System.Collections;
using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>Arms one node's instrumentation points and tracks which have been executed. Thread-safe.</summary>
internal sealed class NodePoints(PointTable table, IPointFile file)
{
    private readonly AsyncLock _fileLock = new();
    private readonly BitArray _executed = new(table.Points.Length);
    private ImmutableArray<Point> _armed = [];

    public PointTable Table => table;

    /// <summary>The most recent kill request, retained after its points are disarmed.</summary>
    public PointKill? Kill { get; private set; }

    public Task RequestAsync(PointKill kill, CancellationToken cancellationToken)
    {
        Kill = kill;
        return ArmKillAsync(kill.At, kill.Hit, cancellationToken);
    }

    /// <summary>Arms the node to kill itself at these points, replacing any earlier kill points.</summary>
    public async Task ArmKillAsync(ImmutableArray<Point> points, int hit, CancellationToken cancellationToken)
    {
        using var turn = await _fileLock.TakeAsync(cancellationToken);
        await ExchangeAsync(
            [.. Set(_armed, Gate.Unseen), (PointProtocol.PassesWord, (byte)(hit - 1)), .. Set(points, Gate.Kill)],
            cancellationToken);
        _armed = points;
    }

    public Task DisarmKillAsync(CancellationToken cancellationToken) => ArmKillAsync([], hit: 1, cancellationToken);

    /// <summary>
    /// Sets the state of the given points, except armed kill points. Returns the previous states of all points, by id.
    /// </summary>
    public async Task<Gate[]> SetAsync(IEnumerable<Point> points, Gate gate, CancellationToken cancellationToken)
    {
        using var turn = await _fileLock.TakeAsync(cancellationToken);
        return await ExchangeAsync([.. Set(points.Except(_armed), gate)], cancellationToken);
    }

    /// <summary>Returns and resets the disk-call points that the node has executed since the last call.</summary>
    public Task<ImmutableArray<Point>> TakeDiskCallsAsync(CancellationToken cancellationToken) =>
        TakeAsync(table.DiskCalls, cancellationToken);

    /// <summary>Returns and resets those of the points that the node has executed since their last reset.</summary>
    public async Task<ImmutableArray<Point>> TakeAsync(ImmutableArray<Point> points, CancellationToken stop)
    {
        var gates = await SetAsync([], Gate.Unseen, stop);
        var executed = points.RemoveAll(point => gates[point.Id] != Gate.Executed);
        await SetAsync(executed, Gate.Unseen, stop);
        return executed;
    }

    /// <summary>Returns a bitmap, by id, of the points that the node has executed across all restarts.</summary>
    public async Task<BitArray> ReadExecutedAsync(CancellationToken cancellationToken)
    {
        using var turn = await _fileLock.TakeAsync(cancellationToken);
        await ExchangeAsync([], cancellationToken);
        return new BitArray(_executed);
    }

    private static IEnumerable<(int, byte)> Set(IEnumerable<Point> points, Gate gate) =>
        points.Select(point => (PointProtocol.FirstGate + point.Id, (byte)gate));

    private async Task<Gate[]> ExchangeAsync(List<(int, byte)> changes, CancellationToken cancellationToken)
    {
        var content = await file.ExchangeAsync(changes, cancellationToken);
        var gates = new Gate[table.Points.Length];
        for (var id = 0; id < gates.Length; id++)
        {
            gates[id] = (Gate)content[(PointProtocol.FirstGate + id) * PointProtocol.WordSize];
            _executed[id] |= gates[id] == Gate.Executed;
        }

        return gates;
    }
}
