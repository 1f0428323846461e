using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Store;

internal sealed class StoreLocationTests
{
    [TestCase("store")]
    [TestCase("store", "store/.gitkeep")]
    [TestCase("store", "store/rollout/1/plan.json")]
    [TestCase("store", "store/store.go", "store/.lock")]
    [TestCase("jepsen-store", "store/store.go")]
    [TestCase("jepsen-store", "store")]
    public void The_default_location_changes_only_if_the_store_folder_has_another_use(string expected, params string[] files)
    {
        using var folder = new TestFolder();
        foreach (var file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(folder.At(file))!);
            File.WriteAllText(folder.At(file), "");
        }

        Assert.That(StoreLocation.Choose(folder.Path), Is.EqualTo(expected));
    }
}
