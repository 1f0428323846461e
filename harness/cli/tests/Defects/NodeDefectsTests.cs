using System.Diagnostics;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Tests.Defects;

internal sealed class NodeDefectsTests
{
    /// <summary>Node and suite share no code: a name that one of them changes would leave a defect that nothing looks for.</summary>
    [Test]
    public async Task Every_defect_of_the_node_names_a_scenario_and_a_checker_of_the_suite()
    {
        var defects = await NodeDefects.ListAsync(BuiltPrograms.Node, CancellationToken.None);

        Assert.That(defects, Is.Not.Empty);
        Assert.That(defects.Select(defect => defect.Scenario).Distinct(), Is.SubsetOf(ScenarioCatalogue.All.Select(scenario => scenario.Name)));
        Assert.That(defects.Where(defect => !CardOf(defect.Scenario).Expects(defect.Checker)).Select(defect => defect.Name), Is.Empty, "their scenarios do not ask their checkers");
        Assert.That(defects.Select(defect => defect.Name).Intersect(ScenarioCatalogue.All.Select(scenario => scenario.Name)), Is.Empty, "scenario NAME takes both");
    }

    /// <summary>make sensitivity shows that a scenario finds its defects.</summary>
    [Test]
    public async Task Every_fault_has_a_defect_that_it_detects()
    {
        var scripted = await NodeDefects.ListAsync(BuiltPrograms.Node, CancellationToken.None);
        var inScenarios = ScenarioCatalogue.All
            .SelectMany(one => one.PlanOf(1, ScenarioSetup.Usual).Settings.Faults, (one, fault) => (one.Name, fault))
            .ToLookup(pair => pair.fault, pair => pair.Name);

        using var all = Assert.EnterMultipleScope();
        foreach (var fault in FaultCatalogue.All.Where(fault => fault.Description.Proof?.Defect is not null))
        {
            var name = fault.Description.Proof!.Defect!;
            var scenario = scripted.FirstOrDefault(defect => defect.Name == name)?.Scenario;
            if (scenario is not null || inScenarios.Contains(fault.Name))
                Assert.That(inScenarios[fault.Name], Does.Contain(scenario), $"{fault.Name} and {name}");
            else
                Assert.That(await IsPlantableAsync(name), Is.True, $"{fault.Name} and {name}");
        }

        Assert.That(await IsPlantableAsync("no-such-defect"), Is.False);
    }

    /// <summary>Defects without a scenario are not listed, but a node refuses a name that it does not know.</summary>
    private static async Task<bool> IsPlantableAsync(string name)
    {
        const string Last = "end-of-list";
        string[] arguments = ["--raftId=n1", $"--defect={name},{Last}"];
        using var node = Process.Start(new ProcessStartInfo(BuiltPrograms.Node, arguments)
        {
            RedirectStandardError = true,
            UseShellExecute = false,
        })!;
        var error = await node.StandardError.ReadToEndAsync();
        return error.Contains($"unknown defect \"{Last}\"", StringComparison.Ordinal);
    }

    [TestCaseSource(typeof(ScenarioCatalogue), nameof(ScenarioCatalogue.All))]
    public void Every_scenario_uses_an_existing_workload(Scenario scenario) =>
        Assert.That(() => WorkloadCatalogue.Find(scenario.PlanOf(1, ScenarioSetup.Usual).Settings.Workload), Throws.Nothing);

    private static ScenarioCard CardOf(string scenario) => ScenarioCatalogue.All.Single(known => known.Name == scenario).PlanOf(1, ScenarioSetup.Usual).Scenario!;

    [TestCase("/bin/true")]
    [TestCase("/bin/false")]
    [TestCase("/no/such/node")]
    public async Task A_program_without_a_defect_list_yields_no_defects_or_bad_input(string program)
    {
        if (program == "/bin/true")
            Assert.That(await NodeDefects.ListAsync(program, CancellationToken.None), Is.Empty);
        else
            await Assert.ThrowsAsync<BadInputException>(() => NodeDefects.ListAsync(program, CancellationToken.None));
    }
}
