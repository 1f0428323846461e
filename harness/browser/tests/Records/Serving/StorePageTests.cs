using Elastickv.Jepsen.Harness.Records.Serving;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>Serves one store to a browser for a whole fixture. A test fails if its page has an error.</summary>
internal abstract class StorePageTests : IDisposable
{
    private readonly List<string> _troubles = [];
    private Chromium? _chromium;
    private StoreServer? _server;

    protected TestFolder Folder { get; } = new();

    protected IPage Page { get; private set; } = null!;

    protected string Address => $"{_server!.Address}";

    [OneTimeSetUp]
    public async Task StartAsync()
    {
        _chromium = await Chromium.StartAsync();
        await FillStoreAsync();
        _server = await StoreServer.StartAsync(Folder.Path, archive: null, port: 0);
    }

    [OneTimeTearDown]
    public async Task StopAsync()
    {
        if (_chromium is not null)
            await _chromium.DisposeAsync();
        if (_server is not null)
            await _server.DisposeAsync();
    }

    public void Dispose() => Folder.Dispose();

    [TearDown]
    public void CheckTroubles() => Assert.That(
        _troubles.Where(trouble => !trouble.StartsWith("Failed to load", StringComparison.Ordinal)), Is.Empty);

    protected abstract Task FillStoreAsync();

    protected async Task OpenAsync(string address)
    {
        _troubles.Clear();
        Page = await _chromium!.OpenAsync(_troubles);
        await Page.Context.RouteAsync($"{Address}**", PageRequests.FetchOutsideBrowserAsync);
        await Page.GotoAsync($"{Address}#{address}");
        await Page.WaitForFunctionAsync("() => globalThis.store");
    }
}
