using System.Globalization;
using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

/// <summary>How fast a report is in a browser, for <c>make bench</c>: megabytes, seconds until every operation is drawn, frames a second while somebody zooms and filters.</summary>
[Explicit("It measures, and asserts no time: make bench runs it.")]
[Category("Measurement")]
internal sealed class PageMeasurement
{
    /// <summary>Counts the frames of two seconds, in each of which something else is wanted.</summary>
    private const string CountFrames =
        """
        async what => {
          const canvas = [...document.querySelectorAll("#charts canvas")].at(-1), box = canvas.getBoundingClientRect();
          const buttons = document.querySelectorAll("#filters fieldset button");
          const zoom = frame => canvas.dispatchEvent(new WheelEvent("wheel",
            { deltaY: frame % 40 < 20 ? -120 : 120, clientX: box.x + box.width / 2, clientY: box.y + box.height / 2, bubbles: true, cancelable: true }));
          const filter = frame => buttons[(frame >> 1) % buttons.length].click();
          const start = performance.now();
          let frames = 0;
          for (; performance.now() - start < 2000; frames++) {
            (what === "zoom" ? zoom : filter)(frames);
            await new Promise(requestAnimationFrame);
          }
          return 1000 * frames / (performance.now() - start);
        }
        """;

    [TestCase(15_000)]
    [TestCase(1_000_000)]
    public async Task Measure(int operations)
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("report.html"), PageSample.Write(PageSample.History(operations)));
        await using var chromium = await Chromium.StartAsync();
        var troubles = new List<string>();
        var page = await chromium.OpenAsync(troubles);

        await page.GotoAsync(new Uri(folder.At("report.html")).ToString(), new PageGotoOptions { WaitUntil = WaitUntilState.Commit });
        var ready = await page.EvaluateAsync<double>(
            """
            async () => {
              while (!globalThis.report?.values)
                await new Promise(done => setTimeout(done, 5));
              await new Promise(requestAnimationFrame);
              return performance.now() / 1000;
            }
            """);
        var zoom = await page.EvaluateAsync<double>(CountFrames, "zoom");
        var filter = await page.EvaluateAsync<double>(CountFrames, "filter");

        await TestContext.Progress.WriteLineAsync(string.Create(
            CultureInfo.InvariantCulture,
            $"  report of {operations,9:N0} operations: {new FileInfo(folder.At("report.html")).Length / 1e6:0.0} MB, "
                + $"ready after {ready:0.00} s, {zoom:0} frames a second while zooming, {filter:0} while filtering"));
        Assert.That(troubles, Is.Empty);
    }
}
