using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>Lets a test wait for a page's requests, however long they take.</summary>
internal static class PageRequests
{
    /// <summary>Defines <c>settled()</c>, which ends when every request made since has been answered, read and drawn.</summary>
    public const string Watch =
        """
        () => {
          const pending = new Set();
          for (const [owner, name] of [[globalThis, "fetch"], [Response.prototype, "json"], [Response.prototype, "text"]]) {
            const original = owner[name];
            owner[name] = function (...values) {
              const result = original.apply(this, values).finally(() => pending.delete(result));
              pending.add(result);
              return result;
            };
          }
          globalThis.settled = async () => {
            do {
              await Promise.allSettled(pending);
              await new Promise(requestAnimationFrame);
            } while (pending.size > 0);
          };
        }
        """;

    /// <summary>
    /// Chromium aborts its own requests whenever a network interface changes, as when a container starts.
    /// </summary>
    public static async Task FetchOutsideBrowserAsync(IRoute route) =>
        await route.FulfillAsync(new RouteFulfillOptions { Response = await route.FetchAsync(new() { Timeout = 0 }) });
}
