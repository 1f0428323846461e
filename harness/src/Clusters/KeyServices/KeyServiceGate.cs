using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>An HTTP proxy in front of a key service that can drop, delay or deny requests.</summary>
internal sealed class KeyServiceGate : IKeyServiceGate, IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, long> _calls = new(StringComparer.Ordinal);
    private readonly HttpClient _backend = new(new SocketsHttpHandler { UseProxy = false });
    private WebApplication _server = null!;
    private volatile KeyServiceState _state;
    private long _affected;

    public KeyServiceState State
    {
        get => _state;
        set
        {
            _state = value;
            Interlocked.Exchange(ref _affected, 0);
        }
    }

    public TimeSpan Delay { get; set; } = TimeSpan.FromMilliseconds(400);

    public Func<Task>? Rotate { get; set; }

    public long Affected => Interlocked.Read(ref _affected);

    /// <summary>The listen address, as <c>http://host:port</c>.</summary>
    public string Url => _server.Urls.First();

    /// <summary>Starts a proxy that forwards HTTP requests to a backend.</summary>
    public static Task<KeyServiceGate> OpenAsync(IPAddress address, string backend) =>
        OpenAsync(
            address,
            HttpProtocols.Http1,
            _ => { },
            gate => gate._server.Run(context => gate.ForwardAsync(backend, context)));

    /// <summary>Starts a proxy that hosts the Cloud KMS emulator in-process.</summary>
    public static Task<KeyServiceGate> OpenAsync(IPAddress address, GcpKmsEmulator emulator) => OpenAsync(
        address,
        HttpProtocols.Http2,
        services => services.AddSingleton(emulator).AddGrpc(),
        gate => gate._server.MapGrpcService<GcpKmsEmulator>());

    /// <summary>Starts a proxy that hosts the emulator of Vault's transit engine in-process.</summary>
    public static Task<KeyServiceGate> OpenAsync(IPAddress address, TransitEmulator emulator) =>
        OpenAsync(address, HttpProtocols.Http1, _ => { }, gate => gate._server.Run(emulator.ServeAsync));

    public long CountCalls(string node) => _calls.GetValueOrDefault(node);

    Task IKeyServiceGate.RotateKeyAsync() => Rotate!();

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _backend.Dispose();
    }

    private static async Task<KeyServiceGate> OpenAsync(
        IPAddress address, HttpProtocols protocols, Action<IServiceCollection> configure, Action<KeyServiceGate> serve)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(kestrel => kestrel.Listen(address, 0, listen => listen.Protocols = protocols));
        configure(builder.Services.AddSingleton<IHostLifetime, NoSignals>());
        var gate = new KeyServiceGate { _server = builder.Build() };
        gate._server.Use(gate.PassAsync);
        serve(gate);
        await gate._server.StartAsync();
        return gate;
    }

    private async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        var state = _state;
        Interlocked.Increment(ref _affected);
        if (TransitEmulator.FindCaller(context.Request) is { } node)
            _calls.AddOrUpdate(node, 1, (_, count) => count + 1);
        if (state == KeyServiceState.Down)
        {
            context.Abort();
        }
        else if (state == KeyServiceState.Denied)
        {
            // One body that both Vault's and AWS's clients understand. gRPC goes by the status.
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            await context.Response.WriteAsync(
                """{"__type":"AccessDeniedException","errors":["permission denied"]}""", context.RequestAborted);
        }
        else
        {
            await Task.Delay(state == KeyServiceState.Slow ? Delay : TimeSpan.Zero, context.RequestAborted);
            await next(context);
        }
    }

    private async Task ForwardAsync(string backend, HttpContext context)
    {
        var (given, stop) = (context.Request, context.RequestAborted);
        using var request =
            new HttpRequestMessage(new HttpMethod(given.Method), $"{backend}{given.Path}{given.QueryString}");
        using var body = new MemoryStream();
        await given.Body.CopyToAsync(body, stop);
        request.Content = new ByteArrayContent(body.ToArray());
        foreach (var (name, values) in given.Headers.Where(header => header.Key is not ("Host" or "Transfer-Encoding")))
        {
            if (!request.Headers.TryAddWithoutValidation(name, [.. values]))
                request.Content.Headers.TryAddWithoutValidation(name, [.. values]);
        }

        using var response = await _backend.SendAsync(request, stop);
        (context.Response.StatusCode, context.Response.ContentType) =
            ((int)response.StatusCode, $"{response.Content.Headers.ContentType}");
        await response.Content.CopyToAsync(context.Response.Body, stop);
    }

    /// <summary>A host lifetime that registers no signal handlers, since the suite has its own.</summary>
    private sealed class NoSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
