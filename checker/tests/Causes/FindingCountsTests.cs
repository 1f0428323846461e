using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Disks.Canaries;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

internal sealed class FindingCountsTests
{
    [Test]
    public void A_leak_of_other_keys_is_counted_although_only_the_first_of_a_file_are_listed()
    {
        var written = Enumerable.Range(1, 50)
            .Select(number => Scans.Written(Scans.Noise(32, number), number < 50 ? $"g{number}.index-key" : "r7"))
            .ToArray();
        byte[] content = [.. written.SelectMany(canary => canary.Value.ToArray())];

        var counts = FindingCounts.Of([Scans.Check(Scans.Run([Scans.NewDisk().With("old", content)], written))]);

        Assert.That(counts.Select(count => (count.Keys, count.Count)), Is.EqualTo([("g#.index-key", 49L), ("r#", 1L)]));
    }

    [Test]
    public void Findings_that_are_not_listed_are_counted_and_stored([Values] bool byKey)
    {
        var (notes, finding) = (new AuditNotes("replicas"), new Finding("lost-write", "gone") { Node = "n1" });
        for (var number = 0; number < 70; number++)
        {
            if (byKey)
                notes.ViolationOfKey(finding.Kind, "n1", "k", () => finding);
            else
                notes.Violation(finding);
        }

        using var file = new MemoryStream();
        VerdictFile.Write(new RunVerdict([]) { Counts = FindingCounts.Of([notes.Result()]) }, file);
        file.Position = 0;

        Assert.That(
            VerdictFile.Read(file, "verdict.json").Counts,
            Is.EqualTo([new FindingCount("write-lost", "replicas", Keys: null, 70)]));
    }
}
