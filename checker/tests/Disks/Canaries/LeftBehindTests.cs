using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class LeftBehindTests
{
    private const string Wal = "data/n1/wal/0000000000000000-0000000000000000.wal";

    [Test]
    public void Exempt_ranges_cover_exactly_the_discarded_Raft_entries([Values] bool isCutOver)
    {
        var (run, lost) = Run([1, 2, 3]);
        var file = run.Disks[0].Files[0];

        var left = new LeftBehind(isCutOver ? run : run with { PhasesReached = [Phase.Phase0, Phase.Phase1] });

        Assert.That(Enumerable.Range(0, (int)file.Length).Where(offset => left.Contains(file, offset)), isCutOver ? Is.EqualTo(lost) : Is.Empty);
    }

    [Test]
    public void Discarded_entries_may_contain_values_but_not_keys() =>
        Assert.That(Scans.Check(Run([.. Scans.Control, .. Scans.Late, .. RealNode.Kek]).Run)
            .Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { "key-leak" }));

    [Test]
    public void Discarded_entries_are_also_exempt_in_the_copy_kept_by_a_WAL_repair([Values(".broken", ".old")] string suffix)
    {
        var (run, lost) = Run([1, 2, 3]);
        var copy = run.Disks[0].Files[0] with { Path = Wal + suffix };

        var left = new LeftBehind(run with { Disks = [run.Disks[0] with { Files = run.Disks[0].Files.Add(copy) }] });

        Assert.That(left.Contains(copy, lost[0]), Is.EqualTo(suffix == ".broken"));
    }

    /// <summary>Entries 2, 3 and, behind a hard state, 4 of the first term are replaced by those of the second.</summary>
    private static (RunRecord Run, List<int> Lost) Run(byte[] data)
    {
        var wal = new ForgedWal().Entry(1, 1, []);
        var lost = new List<int>();
        for (var index = 2UL; index <= 4; index++)
        {
            if (index == 4)
                wal.Append(3, [.. ForgedWal.Field(1, 1), .. ForgedWal.Field(3, 1)]);
            var start = (int)wal.Length;
            lost.AddRange(Enumerable.Range(start, (int)wal.Entry(1, index, data).Length - start));
        }

        wal.Entry(2, 2, []).Entry(2, 3, []).Entry(2, 4, Scans.Control).Append(3, [.. ForgedWal.Field(1, 2), .. ForgedWal.Field(3, 4)]);
        return (Scans.Run([new Disk("n1").With(Wal, wal.ToArray(64))
            .With("encryption/keys.json", RealNode.Sidecar)]) with
        { Kek = RealNode.Kek }, lost);
    }
}
