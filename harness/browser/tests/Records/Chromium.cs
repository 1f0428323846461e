using Microsoft.Playwright;

namespace Elastickv.Jepsen.Harness.Tests.Records;

/// <summary>The Chromium of this machine; tests that need it are skipped, by name, where there is none.</summary>
internal sealed class Chromium(IPlaywright playwright, IBrowser browser) : IAsyncDisposable
{
    private static readonly string[] Names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

    /// <summary>Milliseconds, for a machine that has much else to do.</summary>
    private const float Patience = 120_000;

    public static async Task<Chromium> StartAsync()
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var program = Names.SelectMany(name => folders.Select(folder => Path.Combine(folder, name))).FirstOrDefault(File.Exists);
        if (program is null)
            Assert.Ignore("There is no Chromium on the PATH: apt-get install chromium");
        Assertions.SetDefaultExpectTimeout(Patience);
        var playwright = await Playwright.CreateAsync();
        return new Chromium(playwright, await playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
        {
            ExecutablePath = program,
            Args = ["--no-sandbox", "--disable-gpu", "--disable-software-rasterizer"],
        }));
    }

    /// <summary>A new page in place of the last; what it complains of is added to the list.</summary>
    public async Task<IPage> OpenAsync(List<string> troubles, ColorScheme scheme = ColorScheme.Light)
    {
        foreach (var context in browser.Contexts.ToList())
            await context.CloseAsync();
        var page = await browser.NewPageAsync(new BrowserNewPageOptions { ColorScheme = scheme, ViewportSize = new ViewportSize { Width = 1400, Height = 860 } });
        page.SetDefaultTimeout(Patience);
        page.PageError += (_, error) => troubles.Add(error);
        page.Console += (_, told) => troubles.Add(told.Text);
        return page;
    }

    public async ValueTask DisposeAsync()
    {
        await browser.CloseAsync();
        playwright.Dispose();
    }
}
