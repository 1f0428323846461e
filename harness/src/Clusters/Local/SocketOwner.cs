using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Finds the process that holds the other end of a loopback connection, from <c>/proc</c>.</summary>
internal static class SocketOwner
{
    /// <summary>
    /// The number of lookup attempts, since a socket table that changes during a read may skip a line.
    /// </summary>
    private const int Tries = 3;
    private const int InodeColumn = 9;

    /// <summary>
    /// The kernel's TCP socket tables. A dual-stack socket appears in <c>tcp6</c> even when connected over IPv4.
    /// </summary>
    private static readonly string[] Tables = ["/proc/net/tcp", "/proc/net/tcp6"];
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    public static bool IsAvailable => File.Exists(Tables[0]);

    /// <summary>
    /// Returns the candidate PID that owns the connection's other end, or null if none does, as after a disconnect.
    /// </summary>
    public static async Task<int?> FindAsync(Socket accepted, Func<IEnumerable<int>> candidates)
    {
        if ((accepted.RemoteEndPoint, accepted.LocalEndPoint) is not (IPEndPoint opener, IPEndPoint listener))
            return null;
        var tries = 0;
        return await Repeat.UntilAsync(
            _ => Task.FromResult(Find(opener.Port, listener.Port, candidates())),
            owner => owner is not null || ++tries == Tries,
            Pause,
            Timeout.InfiniteTimeSpan,
            TimeProvider.System,
            CancellationToken.None);
    }

    private static int? Find(int openerPort, int listenerPort, IEnumerable<int> candidates)
    {
        var (local, remote) = (PortSuffix(openerPort), PortSuffix(listenerPort));
        var inode = Tables.Where(File.Exists)
            .SelectMany(File.ReadLines)
            .Where(line => line.Contains(local, StringComparison.Ordinal))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(row => row.Length > InodeColumn && row[InodeColumn] != "0")
            .FirstOrDefault(row => row[1].EndsWith(local, StringComparison.Ordinal) && row[2].EndsWith(remote, StringComparison.Ordinal))
            ?[InodeColumn];
        return inode is null ? null : candidates.Where(pid => Holds(pid, $"socket:[{inode}]")).Cast<int?>().FirstOrDefault();
    }

    private static string PortSuffix(int port) => string.Create(CultureInfo.InvariantCulture, $":{port:X4}");

    private static bool Holds(int pid, string socket)
    {
        try
        {
            return Directory.EnumerateFileSystemEntries(string.Create(CultureInfo.InvariantCulture, $"/proc/{pid}/fd"))
                .Any(handle => new FileInfo(handle).LinkTarget == socket);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // It has just exited.
            return false;
        }
    }
}
