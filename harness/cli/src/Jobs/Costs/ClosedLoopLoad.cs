using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>
/// A closed-loop load generator with one connection per client. One thread multiplexes all sockets, to take minimal CPU
/// from the nodes.
/// </summary>
internal sealed class ClosedLoopLoad(IPEndPoint server, int clients, TimeSpan lasts)
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(5);

    /// <exception cref="BadInputException">The node does not answer.</exception>
    public LoadResult Run(Func<int, RespCommand> next, CancellationToken cancellationToken)
    {
        var connections = new List<LoadConnection>(clients);
        try
        {
            for (var client = 0; client < clients; client++)
            {
                var number = client;
                connections.Add(new LoadConnection(server, () => next(number)));
            }

            var elapsed = Drive(connections, cancellationToken);
            return LoadResult.Of(connections.SelectMany(connection => connection.Times), elapsed, connections.Sum(connection => connection.Refused));
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            throw new BadInputException(
                $"the node at {server} failed under load ({e.Message}): investigate with elastickv-jepsen rollout "
                + "--faults none.",
                e);
        }
        finally
        {
            connections.ForEach(connection => connection.Dispose());
        }
    }

    private TimeSpan Drive(List<LoadConnection> connections, CancellationToken cancellationToken)
    {
        var bySocket = connections.ToDictionary(connection => connection.Socket);
        var waiting = bySocket.Keys.ToHashSet();
        var ready = new List<Socket>(connections.Count);
        var started = Stopwatch.GetTimestamp();
        connections.ForEach(connection => connection.Send());
        while (waiting.Count > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
            ready.Clear();
            ready.AddRange(waiting);
            Socket.Select(ready, null, null, ReplyTimeout);
            if (ready.Count == 0)
                throw new IOException($"no response within {ReplyTimeout.TotalSeconds:0} s");
            var isOver = Stopwatch.GetElapsedTime(started) >= lasts;
            foreach (var socket in ready)
            {
                if (!bySocket[socket].Receive())
                    continue;
                if (isOver)
                    waiting.Remove(socket);
                else
                    bySocket[socket].Send();
            }
        }

        return Stopwatch.GetElapsedTime(started);
    }
}
