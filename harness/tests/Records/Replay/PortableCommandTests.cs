using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Tests.Records.Replay;

internal sealed class PortableCommandTests
{
    [TestCase("scenario", "/ci/repo/tests/a.json", "./tests/a.json")]
    [TestCase("--node-binary", "/ci/repository/it's a node", "./it's a node")]
    [TestCase("--known-issues", "/ci/repo/a\n' b.json", "./a\n' b.json")]
    [TestCase("known-issue", "/job/store/dense/20270104T193903.346Z", "./store/dense/20270104T193903.346Z")]
    [TestCase("--plan", "/job/a b/x/20270104T193903.346Z-2/plan.json", "./a b/x/20270104T193903.346Z-2/plan.json")]
    [TestCase("approve", "/job/merged", "./merged")]
    [TestCase("--against", "ghcr.io/o/node:1", "ghcr.io/o/node:1")]
    [TestCase("--node-arg", "/etc/x --plan /y", "/etc/x --plan /y")]
    public void Only_the_paths_of_the_suites_own_inputs_change(
        string option, string value, string expected) => Assert.That(
        PortableCommand.Format(ShellWords.Join(["/ci/my temp/elastickv-jepsen", option, value]), "/ci/repo"),
        Is.EqualTo(ShellWords.Join(["elastickv-jepsen", option, expected])));

    [Test]
    public void A_run_outside_the_checkout_is_named_from_its_store_on_although_it_exists()
    {
        using var folder = new TestFolder();
        var run = Directory.CreateDirectory(folder.At("job", "store", "dense", "20270104T193903.346Z")).FullName;

        Assert.That(
            PortableCommand.Format(ShellWords.Join(["j", "known-issue", run]), folder.At("repo")),
            Is.EqualTo("j known-issue ./store/dense/20270104T193903.346Z"));
    }

    [Test]
    public void A_binary_beside_the_checkout_is_still_found([Values("node", "my node")] string name)
    {
        using var folder = new TestFolder();
        File.WriteAllText(folder.At(name), "");

        Assert.That(
            PortableCommand.Format(ShellWords.Join(["j", "--node-binary", folder.At(name)]), folder.At("repo")),
            Is.EqualTo(ShellWords.Join(["j", "--node-binary", $"../{name}"])));
    }
}
