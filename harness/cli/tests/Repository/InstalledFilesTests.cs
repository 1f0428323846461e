using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Manual;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>What the suite puts on a user's machine.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class InstalledFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public async Task The_packaged_manual_has_no_dead_link()
    {
        Assert.That(await Checkout.RunAsync("bash", "harness/packaging/manual", _folder), Is.EqualTo((0, "")));

        var links = ManualPage.Names.SelectMany(name => new ManualPage(name, File.ReadAllText(At(name))).Links)
            .ToList();

        Assert.That(links, Has.Count.GreaterThan(50));
        Assert.That(links.Where(link => !Path.Exists(At(link.File))), Is.Empty);
    }

    [Test]
    public void A_launcher_that_only_its_owner_may_execute_is_copied_beside_a_link_to_the_node()
    {
        File.WriteAllText(At("node"), "script");
        File.WriteAllText(At("node.dll"), "program");

        var copy = ToolLauncher.Prepare(At("node"), At("data"));

        Assert.That(copy, Does.StartWith(At("data")).And.EqualTo(ToolLauncher.Prepare(At("node"), At("data"))));
        Assert.That((File.ReadAllText(copy), File.ReadAllText($"{copy}.dll")), Is.EqualTo(("script", "program")));
    }

    [TestCase("store.go", "store/store.go\n")]
    [TestCase(".gitignore", "store/.gitignore\nstore/.lock\nstore/latest\n")]
    public async Task Git_sees_the_users_file_in_a_store_but_no_run(string own, string untracked)
    {
        var store = new RunStore(Directory.CreateDirectory(At("store")).FullName);
        await File.WriteAllTextAsync(At($"store/{own}"), "mine");
        var run = store.Create("rollout", DateTimeOffset.UnixEpoch);
        store.MarkLatest(run);
        await File.WriteAllTextAsync(run.Kek, "key");
        await Checkout.RunAsync("git", "init", _folder);
        if (own != ".gitignore")
            await File.WriteAllTextAsync($"{Directory.CreateDirectory(At("store/base-results"))}/answers", "");

        Assert.That(
            await Checkout.RunAsync("git", "-C", _folder, "ls-files", "--others", "--exclude-per-directory=.gitignore"),
            Is.EqualTo((0, untracked)));
        Assert.That(await File.ReadAllTextAsync(At($"store/{own}")), Is.EqualTo("mine"));
    }

    private string At(string name) => Path.Combine(_folder, name);
}
