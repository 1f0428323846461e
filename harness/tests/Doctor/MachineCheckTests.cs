using System.Net;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;

namespace Elastickv.Jepsen.Harness.Tests.Doctor;

internal sealed class MachineCheckTests
{
    [TestCase(20, true)]
    [TestCase(100, false)]
    public void Only_a_machine_below_the_minimum_is_refused(long files, bool isRefused) => Assert.That(
        () => new MachineCheck([MachineResources.OpenFiles with { ReadFree = () => files }]).Require(3),
        isRefused ? Throws.TypeOf<ClusterException>().With.Message.Contains("ulimit -n") : Throws.Nothing);

    [TestCase(63_999_999, ExpectedResult = Grade.Missing)]
    [TestCase(64_000_000, ExpectedResult = Grade.Good)]
    public Grade The_file_size_must_allow_one_segment_for_any_number_of_nodes(long limit) =>
        (MachineResources.FileSize with { ReadFree = () => limit }).Examine(5).Grade;

    [Test]
    public void A_missing_or_unwritable_temporary_folder_is_passed_over()
    {
        using var folder = new TestFolder();

        Assert.That(
            TemporaryLocation.Choose([folder.At("missing"), "/proc", folder.Path], runsPrograms: false),
            Is.EqualTo(folder.Path));
    }

    [TestCase("http://127.0.0.1:8200", true)]
    [TestCase("https://localhost", true)]
    [TestCase("http://[::1]", true)]
    [TestCase("https://vault.example", false)]
    public void Only_loopback_bypasses_the_proxy(string address, bool isDirect)
    {
        var (proxy, uri) = (new LoopbackBypass(new WebProxy("http://proxy.example")), new Uri(address));

        Assert.That((proxy.IsBypassed(uri), proxy.GetProxy(uri) is null), Is.EqualTo((isDirect, isDirect)));
    }
}
