using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

internal sealed class FaultNamesTests
{
    private static readonly string[] Packets = ["packet-loss", "packet-duplication"];

    [Test]
    public void All_means_every_fault_that_the_machine_allows() =>
        Assert.That(
            FaultNames.Parse("all", Driver.Process, FaultCatalogue.All),
            Is.EqualTo(
                FaultCatalogue.All.Where(fault => !fault.OnlyByName).Select(fault => fault.Name).Except(Packets)));

    [Test]
    public void All_includes_packet_faults_with_the_Docker_driver() =>
        Assert.That(FaultNames.Parse("all", Driver.Docker, FaultCatalogue.All), Is.SupersetOf(Packets));

    [Test]
    public void None_means_no_fault() => Assert.That(FaultNames.Parse("none", Driver.Docker, FaultCatalogue.All), Is.Empty);

    [Test]
    public void A_fault_list_is_trimmed_and_deduplicated() =>
        Assert.That(FaultNames.Parse("kill, pause,kill", Driver.Process, FaultCatalogue.All), Is.EqualTo(new[] { "kill", "pause" }));

    [Test]
    public void A_group_selects_its_faults_that_the_driver_supports() =>
        Assert.That(FaultNames.Parse("kill,network", Driver.Process, FaultCatalogue.All), Does.Contain("kill").And.Contain("reset").And.Not.Contain("pause").And.Not.Contain("packet-loss"));

    [Test]
    public void A_group_with_only_opt_in_faults_selects_all_of_them() =>
        Assert.That(
            FaultNames.Parse("membership", Driver.Process, [.. FaultCatalogue.All.Where(fault => fault.OnlyByName)]),
            Is.EqualTo(["learner-alone", "miss-membership"]));

    [TestCase("-pause")]
    [TestCase("all,-pause")]
    public void A_name_with_a_dash_before_it_is_left_out_of_the_rest(string value) =>
        Assert.That(FaultNames.Parse(value, Driver.Process, FaultCatalogue.All), Is.EqualTo(FaultNames.Parse("all", Driver.Process, FaultCatalogue.All).Remove("pause")));

    [Test]
    public void A_group_can_be_left_out_too() =>
        Assert.That(FaultNames.Parse("process,network,-process", Driver.Process, FaultCatalogue.All), Is.EqualTo(FaultNames.Parse("network", Driver.Process, FaultCatalogue.All)));

    [TestCase("kill,-kill")]
    [TestCase("-earthquake")]
    public void Excluding_every_fault_or_an_unknown_fault_is_rejected(string value) =>
        Assert.That(() => FaultNames.Parse(value, Driver.Process, FaultCatalogue.All), Throws.TypeOf<BadInputException>());

    [TestCase("earthquake")]
    [TestCase("kill,earthquake")]
    [TestCase(",")]
    public void An_unknown_fault_is_refused_with_the_known_ones(string value) =>
        Assert.That(() => FaultNames.Parse(value, Driver.Process, FaultCatalogue.All), Throws.TypeOf<BadInputException>().With.Message.Contains("kill, restart"));

    [TestCase("none,kill")]
    [TestCase("kill,all")]
    public void All_and_none_cannot_be_combined_with_other_names(string value) =>
        Assert.That(() => FaultNames.Parse(value, Driver.Process, FaultCatalogue.All), Throws.TypeOf<BadInputException>().With.Message.Contains("alone"));
}
