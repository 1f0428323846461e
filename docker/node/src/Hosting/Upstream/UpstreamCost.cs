using Elastickv.Node.Configuration;
using Elastickv.Node.Wal;
using Microsoft.Win32.SafeHandles;

namespace Elastickv.Node.Hosting.Upstream;

/// <summary>
/// Takes as much processor time and disk space as elastickv, so that the suite's scheduling can be tried on this node.
/// </summary>
/// <remarks>
/// elastickv takes 0.16 CPU s in its first five seconds, and 3 % of a core when idle. This node's own work counts
/// towards both figures, and a thread spins for the rest.
/// </remarks>
internal sealed class UpstreamCost : IDisposable
{
    public const string Variable = "ELASTICKV_COST";

    private const double IdleShare = 0.03;

    /// <summary>etcd allocates the open segment of each log, and a spare one.</summary>
    private const int SegmentsPerLog = 2;

    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(0.1), Election = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(20);

    private readonly SafeFileHandle _space;

    private UpstreamCost(SafeFileHandle space) => _space = space;

    /// <summary>
    /// Uses as much disk space and CPU time as elastickv does, until disposed, so that measured times resemble the real
    /// ones. Returns null unless <see cref="Variable"/> is <c>upstream</c>.
    /// </summary>
    /// <exception cref="IOException">The disk has no room for the logs.</exception>
    public static UpstreamCost? Start(NodeOptions options, Func<string, string?> environment)
    {
        if (environment(Variable) != "upstream")
            return null;

        // The file has no name, so that the suite finds the same files as without it.
        var path = Path.Combine(Directory.CreateDirectory(options.RaftDataDir).FullName, $"{Guid.NewGuid()}");
        var size = SegmentsPerLog * new WalOptions().SegmentSize * options.PerGroup.Count();
        var space = File.OpenHandle(path, FileMode.CreateNew, FileAccess.Write, preallocationSize: size);
        var cost = new UpstreamCost(space);
        File.Delete(path);
        SpinUntil(StartTime);
        new Thread(cost.PayForIdling) { IsBackground = true }.Start();
        return cost;
    }

    public void Dispose() => _space.Dispose();

    private static void SpinUntil(TimeSpan used)
    {
        while (Environment.CpuUsage.TotalTime < used)
            Thread.SpinWait(100);
    }

    private void PayForIdling()
    {
        Thread.Sleep(Election);
        while (!_space.IsClosed)
        {
            var used = Environment.CpuUsage.TotalTime;
            Thread.Sleep(Tick);
            SpinUntil(used + (Tick * IdleShare));
        }
    }
}
