using System.Text;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ValueFindingTests
{
    private readonly AuditNotes _notes = new();
    private readonly HistoryBuilder _history = new HistoryBuilder().Write(OperationValue.Of("a"), 0, 1);

    [TestCase(1, null)]
    [TestCase(2, "0 wrote")]
    [TestCase(4, "2 read")]
    public void A_lost_key_cites_the_last_operation_that_proves_it_before_the_capture(long before, string? proof)
    {
        _history.Read(OperationValue.Of("a"), 2, 3);

        var said = $"lost-value: lost key: n1 holds no version of x, although operation {proof} a value and the node has applied later writes";
        Assert.That(Judge("a", before).SingleOrDefault(), Is.EqualTo(proof is null ? null : said));
    }

    [TestCase(3, 1UL, 0)]
    [TestCase(4, 5UL, 1)]
    [TestCase(4, 4UL, 2)]
    [TestCase(4, 1UL, 2)]
    public void A_missing_later_write_is_a_stale_value_and_above_the_retention_mark_a_lost_version(long before, ulong retained, int findings)
    {
        _history.Write(OperationValue.Of("b"), 2, 3);

        string[] said =
        [
            "lost-version: n1 holds no version of x with the value of operation 2, although the write was acknowledged and the node has applied later writes",
            "stale-value: stale value: the newest version of x on n1 is from operation 0, although the later operation 2 wrote a different value and the node has applied writes after that",
        ];
        Assert.That(Judge("ab", before, Row(5, "a"), Sketch.Meta("min_retained_ts", retained)), Is.EqualTo(said[^findings..]));
    }

    [Test]
    public void A_write_that_failed_leaves_no_version()
    {
        _history.FailedWrite(OperationValue.Of("b"), 2, 3);

        Assert.That(Judge("ab", 4, Row(5, "a"), Row(6, "b")), Is.EqualTo(
            ["failed-value: n1 holds the value of operation 2 as version 6 of x, although the client was told that the write had failed"]));
        Assert.That(_notes.Counted("versions-booked"), Is.EqualTo(2));
    }

    [TestCase("a", "a", true)]
    [TestCase("aa", "a", false)]
    [TestCase("a", "a+", false)]
    public void A_value_has_two_versions_only_if_it_was_written_again_or_appended_to(string written, string second, bool isFound) => Assert.That(
        Judge(written, 2, Row(5, "a"), Row(6, second)).SingleOrDefault(),
        Is.EqualTo(isFound ? "value-twice: n1 holds the value of operation 0 as version 5 of x, and also as version 6, although it was written once" : null));

    [Test]
    public void A_compressed_version_is_also_checked_for_duplicates() =>
        Assert.That(Judge("a", 2, Row(5, "a"), Sketch.Compressed("!redis|str|x", 6, [4, 3 << 2, .. Sealer.StringBody("a"u8)])), Has.One.StartsWith("value-twice"));

    private static ForgedRow Row(ulong version, string value) => Sealer.Clear("!redis|str|x", version, Sealer.StringBody(Encoding.ASCII.GetBytes(value)));

    /// <summary>Each letter that was written is a value.</summary>
    private string[] Judge(string written, long before, params ForgedRow[] rows)
    {
        var run = _history.ToRun() with { Canaries = [.. written.Select(letter => new Canary(Phase.Phase0, "x", new[] { (byte)letter }, Acked: true))] };
        using var keys = Sketch.Keys();
        new NewestValues(keys.Ring, WrittenValues.In(run), _notes).Check(Sketch.State("n1", 9, rows), before);
        return _notes.Said();
    }
}
