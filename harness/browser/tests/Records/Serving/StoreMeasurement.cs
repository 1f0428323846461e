using System.Diagnostics;
using System.Globalization;
using Elastickv.Jepsen.Harness.Records.Serving;
using Elastickv.Jepsen.Harness.Records.Store;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>
/// How fast a store is in a browser, for <c>make bench</c>: seconds until it can be used, frames a second while
/// somebody scrolls, types and filters, seconds until two runs or the trends are drawn.
/// </summary>
[Explicit("It measures, and asserts no time: make bench runs it.")]
[Category("Measurement")]
internal sealed class StoreMeasurement
{
    private const int Runs = 2_000;

    /// <summary>Counts the frames of two seconds, in each of which something else is wanted.</summary>
    private const string CountFrames =
        """
        async what => {
          const list = document.getElementById("list"), input = document.getElementById("text"), buttons = document.querySelectorAll("[data-verdict]"), words = "cleartext stale-read seed 7";
          const Ways = {
            scroll: frame => list.scrollTop = (frame * 97) % list.scrollHeight,
            type: frame => { input.value = words.slice(0, frame % words.length); input.dispatchEvent(new Event("input")); },
            filter: frame => buttons[(frame >> 1) % buttons.length].click(),
          };
          const start = performance.now();
          let frames = 0;
          for (; performance.now() - start < 2000; frames++) {
            Ways[what](frames);
            await new Promise(requestAnimationFrame);
          }
          const rate = 1000 * frames / (performance.now() - start);
          // The address follows after a moment, and takes back what was typed.
          await new Promise(done => setTimeout(done, 500));
          [location.hash, list.scrollTop] = ["", 0];
          await new Promise(done => setTimeout(done, 500));
          return rate;
        }
        """;

    [Test]
    public async Task Measure()
    {
        using var folder = new TestFolder();
        StoreSample.Write(folder.At("store"), Runs);
        foreach (var run in new RunStore(folder.At("store")).Runs.OrderByDescending(run => run.Started).Skip(1).Take(2))
            StoreSample.Fill(run);
        await StoreSample.ArchiveAsync(folder.At("store"), Runs, operations: 20);
        await using var chromium = await Chromium.StartAsync();
        var (troubles, began) = (new List<string>(), Stopwatch.GetTimestamp());
        await using var server = await StoreServer.StartAsync(folder.At("store"), archive: null, port: 0);
        var started = Stopwatch.GetElapsedTime(began).TotalSeconds;
        var page = await chromium.OpenAsync(troubles);

        await page.GotoAsync(server.Address.ToString(), new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        var ready = await SecondsUntilAsync(page, "globalThis.store && document.querySelector('#list [aria-rowindex]')", "0");
        var frames = new List<double>();
        foreach (var what in (string[])["scroll", "type", "filter"])
            frames.Add(await page.EvaluateAsync<double>(CountFrames, what));
        foreach (var row in (int[])[2, 3])
            await page.CheckAsync($"#list [aria-rowindex='{row}'] input");
        var compared = await SecondsUntilAsync(page, "document.querySelector('#details .beside')", "(document.querySelector('#filters .compare').click(), performance.now())");
        var trends = await SecondsUntilAsync(page, "document.querySelector('#trends .mark')", "(document.querySelectorAll('#views a')[2].click(), performance.now())");

        await TestContext.Progress.WriteLineAsync(string.Create(
            CultureInfo.InvariantCulture,
            $"  store of {Runs:N0} runs: served after {started:0.00} s, ready after {ready:0.00} s, {frames[0]:0} "
                + $"frames a second while scrolling, {frames[1]:0} while typing, {frames[2]:0} while filtering, two "
                + $"runs compared after {compared:0.00} s, trends drawn after {trends:0.00} s"));
        Assert.That(troubles, Is.Empty);
    }

    /// <summary>From a moment of the page's own clock until something is there and drawn.</summary>
    private static Task<double> SecondsUntilAsync(IPage page, string isThere, string since) => page.EvaluateAsync<double>(
        $$"""
        async () => {
          const since = {{since}};
          while (!({{isThere}}))
            await new Promise(done => setTimeout(done, 2));
          await new Promise(requestAnimationFrame);
          return (performance.now() - since) / 1000;
        }
        """);
}
