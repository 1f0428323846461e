using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Elastickv.Jepsen.Workloads.Tests.Aws;

/// <summary>Speaks just enough HTTP to answer the first requests of a client; from then on it reads every request to the end, counts it, and cuts the connection in place of an answer.</summary>
internal sealed class CutHttpNode : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly bool _isReset;
    private readonly string[] _answers;
    private int _requests;

    /// <param name="isReset">Whether connections are reset, and not closed in order.</param>
    /// <param name="answers">The bodies of its answers, one a request.</param>
    public CutHttpNode(bool isReset, params string[] answers)
    {
        (_isReset, _answers) = (isReset, answers);
        _listener.Start();
        Address = (IPEndPoint)_listener.LocalEndpoint;
        _ = ServeAsync();
    }

    public IPEndPoint Address { get; }

    public HttpStatusCode Status { get; init; } = HttpStatusCode.OK;

    /// <summary>How many requests came whole.</summary>
    public int Requests => Volatile.Read(ref _requests);

    /// <summary>The last of them, with its head.</summary>
    public string Last { get; private set; } = "";

    /// <summary>The method and target of each.</summary>
    public ConcurrentQueue<string> Targets { get; } = new();

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        try
        {
            while (true)
                _ = ServeAsync(await _listener.AcceptSocketAsync());
        }
        catch (Exception e) when (e is SocketException or InvalidOperationException)
        {
            // The test is over.
        }
    }

    private async Task ServeAsync(Socket connection)
    {
        using (connection)
        {
            connection.LingerState = new LingerOption(_isReset, 0);
            while (await ReceiveAsync(connection) is { } request)
            {
                Last = request;
                Targets.Enqueue(request[..request.IndexOf(" HTTP/", StringComparison.Ordinal)]);
                var number = Interlocked.Increment(ref _requests);
                if (number > _answers.Length)
                    return;
                var body = _answers[number - 1];
                var head = $"HTTP/1.1 {(int)Status} {Status}\r\nETag: \"tag-1\"\r\nContent-Length: {body.Length}";
                await SendAsync(connection, $"{head}\r\n\r\n{body}");
            }
        }
    }

    /// <summary>Takes one request; null once the client has left.</summary>
    private static async Task<string?> ReceiveAsync(Socket connection)
    {
        var buffer = new byte[64 * 1024];
        var text = "";
        var isAwaited = false;
        while (await connection.ReceiveAsync(buffer) is > 0 and var count)
        {
            text += Encoding.Latin1.GetString(buffer, 0, count);
            var body = text.IndexOf("\r\n\r\n", StringComparison.Ordinal) + 4;
            if (body < 4)
                continue;
            if (text.Length - body >= int.Parse(Header(text, "Content-Length") ?? "0", CultureInfo.InvariantCulture))
                return text;
            if (!isAwaited && Header(text, "Expect") is not null)
                await SendAsync(connection, "HTTP/1.1 100 Continue\r\n\r\n");
            isAwaited = true;
        }

        return null;
    }

    private static string? Header(string request, string name) =>
        request.Split("\r\n").FirstOrDefault(line => line.StartsWith($"{name}: ", StringComparison.OrdinalIgnoreCase))?[(name.Length + 2)..];

    private static Task<int> SendAsync(Socket connection, string text) => connection.SendAsync(Encoding.Latin1.GetBytes(text));
}
