using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

[TestFixture]
internal sealed class ShippedDataIssuesTests
{
    [TestCase("fsm.db-sst-checkpoint-17", "g1.index-key", ExpectedResult = "U-30")]
    [TestCase("fsm.db-pebble-native-17", "g1.index-key", ExpectedResult = "U-30")]
    [TestCase("fsm.db-restore-backup-17", "g1.index-key", ExpectedResult = "U-30")]
    [TestCase("fsm.db-restore-backup-17", "g1", ExpectedResult = null)]
    [TestCase("spill", "g1.index-key", ExpectedResult = null)]
    public string? Only_index_keys_may_be_readable_in_a_copy_of_the_store(string folder, string key)
    {
        var issue = KnownIssueFile.ReadShipped().Single(one => one.Id == "U-30");
        var leak = new Finding("canary-leak", "")
        {
            Node = "n1",
            Capture = CaptureLabel.Final,
            File = $"data/n1/{folder}/000005.sst",
            Key = key,
        };
        var scan = new CheckResult(
            "canary-scan", Verdict.Invalid, [leak], ImmutableSortedDictionary<string, long>.Empty);

        return new SecondCheck(new RunRecord { History = new History([]) }, (_, _) => scan)
            .Apply(new RunVerdict([scan]), [new(issue.Id, issue.Id, issue.Explanations)])
            .Causes.Single().Known;
    }

    [Test]
    public void A_failed_call_triggers_even_an_avoided_bug_since_load_can_cause_it() => Assert.That(
        from rule in KnownIssueFile.ReadShipped().Where(one => one.Avoid is not null).SelectMany(one => one.Explanations)
        where rule.Triggers.Any(trigger => trigger is { Event: TriggerEvent.FailedStep, Error: null })
        select rule.EvenIfAvoided,
        Is.Not.Empty.And.All.True);

    [Test]
    public void No_table_name_begins_with_that_of_a_group([Range(1, ShardLayout.MaxGroups)] int group)
    {
        var tables = Enumerable.Range(1, ShardLayout.MaxGroups).Select(ShardLayout.Table)
            .Concat(["jepsen-model", "jepsen-indexed", "jepsen-g1-own"]);

        Assert.That(tables, Has.One.StartsWith(ShardLayout.Table(group)));
    }
}
