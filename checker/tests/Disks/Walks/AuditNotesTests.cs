using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Walks;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class AuditNotesTests
{
    private readonly AuditNotes _notes = new();

    [Test]
    public void Twenty_of_a_kind_are_described_and_the_rest_is_counted([Values(20, 21, 23)] int count, [Values] bool isDoubt)
    {
        var described = 0;
        Action<string, string?, Func<string, Finding>> note = isDoubt ? _notes.Doubt : _notes.Violation;
        for (var i = 0; i < count; i++)
            note("kind", "n1", kind => new Finding(kind, $"{++described}") { Node = "n1" });

        var findings = _notes.Result().Findings;

        Assert.That(described, Is.EqualTo(20));
        Assert.That(findings.Skip(19).Select(found => found.Message), Is.EqualTo(count == 20 ? ["20"] : new[] { "20", $"{count - 20} more findings of this kind" }));
        Assert.That(findings.Select(found => (found.Kind, found.Node, found.IsDoubt)), Is.All.EqualTo(("kind", "n1", isDoubt)));
    }

    [Test]
    public void Up_to_a_thousand_keys_are_reported_once_each_and_all_findings_are_counted()
    {
        for (var i = 0; i < 2002; i++)
            _notes.ViolationOfKey("kind", "n1", $"{i / 2}", () => new Finding("kind", $"{i}"));

        Assert.That((_notes.Said().Length, _notes.Said()[^1], _notes.Counted("kind")), Is.EqualTo((1000, "kind: 1998", 2002L)));
    }

    [Test]
    public void Findings_in_a_damaged_file_are_inconclusive_and_do_not_use_the_listing_limit()
    {
        Add("old", 21);
        _notes.Provisionally(() => Add("new", 1), () => false);
        Add("new", 20);

        Assert.That(_notes.Said().Distinct(), Is.EqualTo(
            ["old: it is wrong", "new: it is wrong", "old: 1 more findings of this kind", "damaged? f is damaged (wrong checksum), which explains this: it is wrong"]));
    }

    [Test]
    public void A_file_without_violations_is_not_read_again() =>
        Assert.That(() => _notes.Provisionally(() => _notes.Count("rows"), () => throw new IOException()), Throws.Nothing);

    [Test]
    public void Damage_is_reported_with_its_file_and_offset()
    {
        _notes.Unreadable(new Disk("n1").Image, "f", [(9, "torn")]);

        Assert.That(_notes.Said(), Is.EqualTo(["unreadable? f of n1 cannot be read at offset 9: torn"]));
        Assert.That((_notes.Result().Checker, _notes.Result().Findings[0].Whereabouts()), Is.EqualTo(("", "n1 final f")));
    }

    private void Add(string kind, int count)
    {
        for (var i = 0; i < count; i++)
            _notes.Violation(new Finding(kind, "it is wrong") { File = "f" });
    }
}
