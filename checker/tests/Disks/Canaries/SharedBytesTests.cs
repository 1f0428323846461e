using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>What may be visible is no leak of a later value with the same bytes.</summary>
internal sealed class SharedBytesTests
{
    private const string Common = "the quick brown fox jumps over the lazy dog, and then it walks home by the river bank";

    [TestCase("before: " + Common + " and after", Common)]
    [TestCase(Common + " on monday", Common + " on friday")]
    [TestCase(Common, Common + " again")]
    public void An_earlier_value_is_no_leak_of_a_later_one(string early, string late) =>
        Assert.That(Check(early, late, onDisk: early).Findings, Is.Empty);

    [TestCase(Common + " on monday", Common + " on friday")]
    [TestCase(Common, Common + " again")]
    public void A_later_value_that_shares_its_beginning_is_still_found(string early, string late) =>
        Assert.That(Check(early, late, onDisk: late).Verdict, Is.EqualTo(Verdict.Invalid));

    [TestCase("leveldb.BytewiseComparator")]
    [TestCase("rocksdb.block.based.table.index.type")]
    [TestCase("!redis|str|customer")]
    public void A_word_of_the_store_or_a_stored_key_is_inconclusive(string value) =>
        Assert.That(Check(Common, value, onDisk: value).Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { "canary-visible" }));

    private static CheckResult Check(string early, string late, string onDisk) => Scans.Check(Scans.Run(
        [Scans.NewDisk().With("old", Encoding.UTF8.GetBytes(onDisk))],
        Scans.Written(Encoding.UTF8.GetBytes(early), "customer", Phase.Phase0),
        Scans.Written(Encoding.UTF8.GetBytes(late))));
}
