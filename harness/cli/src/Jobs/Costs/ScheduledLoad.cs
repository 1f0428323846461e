using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Workloads.Redis;
using HdrHistogram;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>
/// Sends requests at a fixed rate. One that finds every connection busy is timed from when it was due, so a stall
/// counts for all the requests that it delays (no coordinated omission).
/// </summary>
internal sealed class ScheduledLoad(IPEndPoint server, int clients, double perSecond)
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Returns the latencies in microseconds.</summary>
    /// <exception cref="IOException">A request failed, or got no reply.</exception>
    /// <exception cref="SocketException">A connection failed.</exception>
    public LongHistogram Run(int requests, Func<int, RespCommand> next, CancellationToken cancellationToken)
    {
        var connections = new List<LoadConnection>(clients);
        try
        {
            foreach (var client in Enumerable.Range(0, clients))
                connections.Add(new LoadConnection(server, () => next(client)));
            var latencies = Drive(connections, requests, cancellationToken);
            return connections.Exists(one => one.Refused > 0)
                ? throw new IOException("a write was refused")
                : latencies;
        }
        finally
        {
            connections.ForEach(connection => connection.Dispose());
        }
    }

    private LongHistogram Drive(List<LoadConnection> connections, int requests, CancellationToken cancellationToken)
    {
        var latencies = LoadTotals.CreateHistogram();
        var idle = new Queue<(LoadConnection Connection, TimeSpan Since)>(
            connections.Select(one => (one, TimeSpan.Zero)));
        var busy = new Dictionary<Socket, (LoadConnection Connection, TimeSpan Start)>();
        var clock = Stopwatch.StartNew();
        for (var sent = 0; sent < requests || busy.Count > 0;)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var (due, canSend) = (TimeSpan.FromSeconds(sent / perSecond), sent < requests && idle.Count > 0);
            var untilDue = TimeSpan.FromMilliseconds(Math.Ceiling((due - clock.Elapsed).TotalMilliseconds));
            var wait = canSend ? untilDue : ReplyTimeout;
            if (wait <= TimeSpan.Zero)
            {
                // Do not charge the node for this thread's late wake-up.
                var (connection, since) = idle.Dequeue();
                busy[connection.Socket] = (connection, since > due ? due : clock.Elapsed);
                connection.Send();
                sent++;
                continue;
            }

            var ready = connections.ConvertAll(connection => connection.Socket);
            Socket.Select(ready, null, null, wait);
            if ((ready.Count == 0 && !canSend) || !ready.TrueForAll(busy.ContainsKey))
                throw new IOException("the node stopped responding");
            foreach (var (connection, start) in ready.Select(socket => busy[socket]))
            {
                if (!connection.Receive())
                    continue;
                var microseconds = (long)(clock.Elapsed - start).TotalMicroseconds;
                latencies.RecordValue(Math.Min(microseconds, LoadTotals.MaxMicroseconds));
                busy.Remove(connection.Socket);
                idle.Enqueue((connection, clock.Elapsed));
            }
        }

        return latencies;
    }
}
