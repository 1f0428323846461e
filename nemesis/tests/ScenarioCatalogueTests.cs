using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Nemesis.Tests;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ScenarioCatalogueTests : IDisposable
{
    /// <summary>Checkers that some scenarios alone have: of their workloads, and where they ask for one.</summary>
    private static readonly string[] Own = ["list-append", "bank", "expiry", "hashes", "queues", "counters", "sets",
        "sorted-sets", "streams", "scans", "dynamodb", "s3", "sqs",
        "key-service-calls",
        "long-lists", "dynamodb-conditional", "dynamodb-tables", "sqs-partitioned", "key-operations", "probes", "leaks", "stalls", "collection",
        "redis-model", "dynamodb-model", "s3-model", "sqs-model", "raw-kv", "readable-keys", ShardChecker.Title, ErrorCodeChecker.Title];

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [TestCaseSource(typeof(ScenarioCatalogue), nameof(ScenarioCatalogue.All))]
    [Category("Slow")]
    public void A_scenario_is_a_plan_that_can_be_stored_and_replayed(Scenario scenario)
    {
        var plan = scenario.PlanOf(7, PlanSample.Settings with { Faults = [] });
        PlanFile.Write(plan, _file);

        Assert.That(PlanText.Of(PlanFile.Read(_file, FaultCatalogue.All)), Is.EqualTo(PlanText.Of(plan)));
    }

    [TestCaseSource(typeof(ScenarioCatalogue), nameof(ScenarioCatalogue.All))]
    public void Scenario_ids_are_unique_and_well_formed(Scenario scenario) =>
        Assert.That(scenario.Ids, Is.Unique.And.All.Match("^[DH]-[0-9]{2,3}$"));

    [TestCaseSource(typeof(ScenarioCatalogue), nameof(ScenarioCatalogue.All))]
    public void Scenario_expectations_name_only_existing_checkers(Scenario scenario) =>
        Assert.That(scenario.Expects.SelectMany(expected => expected.Checkers), Is.SubsetOf(Expectation.Always.SelectMany(expected => expected.Checkers).Concat(Own)));

    [Test]
    public void Names_are_unique() => Assert.That(ScenarioCatalogue.All.Select(scenario => scenario.Name), Is.Unique);
}
