using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CataloguePagesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-docs-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("commands.md")]
    [TestCase("faults.md")]
    [TestCase("scenarios.md")]
    [TestCase("schemas/campaign.schema.json")]
    [TestCase("schemas/jepsen.schema.json")]
    [TestCase("schemas/known-issues.schema.json")]
    public async Task A_generated_page_is_up_to_date(string page)
    {
        var run = await CommandLineRun.OfAsync("docs", _folder);

        Assert.That(run.Code, Is.Zero, run.Error);
        Assert.That(
            await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", page)),
            Is.EqualTo(await File.ReadAllTextAsync(Path.Combine(_folder, page))),
            "run make docs");
    }

    [Test]
    public async Task A_missing_folder_is_bad_input() =>
        (await CommandLineRun.OfAsync("docs", Path.Combine(_folder, "missing"))).IsBadInput("is not a folder");
}
