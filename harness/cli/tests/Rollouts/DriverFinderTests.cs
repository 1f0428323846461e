using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

internal sealed class DriverFinderTests
{
    [Test]
    public async Task A_node_binary_selects_the_process_driver() =>
        Assert.That((await DriverFinder.FindAsync(new DriverRequest(null, "/bin/node", null), default)).Driver, Is.EqualTo(Driver.Process));

    [Test]
    public async Task The_process_driver_is_used_when_requested() =>
        Assert.That($"{await DriverFinder.FindAsync(new DriverRequest("process", null, null), default)}", Is.EqualTo("driver process: --driver process was given"));

    [TestCase("carrier-pigeon", null, null, "--driver docker")]
    [TestCase("process", null, "image", "--image")]
    [TestCase(null, "/bin/node", "image", "--image")]
    [TestCase("docker", "/bin/node", null, "--node-binary")]
    public void A_contradiction_is_refused(string? driver, string? binary, string? image, string reason) =>
        Assert.That(
            async () => await DriverFinder.FindAsync(new DriverRequest(driver, binary, image), default),
            Throws.TypeOf<BadInputException>().With.Message.Contains(reason));
}
