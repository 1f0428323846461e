using System.Net;
using Elastickv.Jepsen.Harness.Records.Archives;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A read-only local web server for browsing a store's runs.</summary>
internal sealed class StoreServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private StoreServer(WebApplication application) => _application = application;

    public Uri Address => new(_application.Urls.First());

    /// <param name="store">The folder of the store.</param>
    /// <param name="archive">Where trends come from; null for the store's own archive, once it has one.</param>
    /// <param name="port">On the loopback address; 0 for a free one.</param>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<StoreServer> StartAsync(string store, IArchive? archive, int port)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => options.Listen(IPAddress.Loopback, port));
        builder.Services.AddRoutingCore();
        var application = builder.Build();
        application.Use(LocalHostGuard.GuardAsync);
        new StoreRoutes(store, archive).Map(application);
        await application.StartAsync();
        return new StoreServer(application);
    }

    public ValueTask DisposeAsync() => _application.DisposeAsync();
}
