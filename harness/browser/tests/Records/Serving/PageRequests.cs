using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

internal static class PageRequests
{
    /// <summary>
    /// Chromium aborts its own requests whenever a network interface changes, as when a container starts.
    /// </summary>
    public static async Task FetchOutsideBrowserAsync(IRoute route) =>
        await route.FulfillAsync(new RouteFulfillOptions { Response = await route.FetchAsync(new() { Timeout = 0 }) });
}
