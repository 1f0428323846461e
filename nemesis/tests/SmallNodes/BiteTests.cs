using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>Each fault finds a server that does something wrongly, and a sound one goes through all of them.</summary>
[Parallelizable(ParallelScope.Children)]
[Category("Slow")]
internal sealed class BiteTests
{
    /// <summary>The first node keeps everything; the second forwards.</summary>
    private static readonly Dictionary<string, (Flaw Flaw, Fault Fault)> Bites = new (Flaw Flaw, string Node, Fault Fault)[]
    {
        (Flaw.Unwritten, "n1", new Kill()),
        (Flaw.Unwritten, "n1", new Restart()),
        (Flaw.Unwritten, "n1", new CrashLoop { Times = 2 }),
        (Flaw.Unwritten, "n1", new KillAll()),
        (Flaw.Unflushed, "n1", new PowerLoss()),
        (Flaw.Overfull, "n1", new DiskFull()),
        (Flaw.Hasty, "n1", new SlowDisk { Seconds = 0.75 }),
        (Flaw.Dated, "n1", new ClockJump { Seconds = -60 }),
        (Flaw.Dated, "n1", new ClockStrobe { Seconds = 5 }),
        (Flaw.Dated, "n1", new ClockDrift { Seconds = 30 }),
        (Flaw.Fragile, "n1", new RogueClient()),
        (Flaw.Impatient, "n2", new PartitionHalves()),
        (Flaw.Impatient, "n2", new PartitionLeader()),
        (Flaw.Impatient, "n2", new PartitionOneWay { Direction = LinkDirection.Inbound }),
        (Flaw.Impatient, "n2", new SnapshotLag()),
        (Flaw.Impatient, "n2", new SlowLink { Delay = TimeSpan.FromSeconds(0.3) }),
        (Flaw.Impatient, "n2", new NarrowLink { BytesPerSecond = 10 }),
        (Flaw.Forgetful, "n1", new Upgrade()),
    }.ToDictionary(bite => bite.Fault.Name, bite => (bite.Flaw, bite.Fault with { Nodes = [bite.Node] }));

    /// <summary>The faults that are shown here.</summary>
    public static IEnumerable<string> Names => Bites.Keys;

    /// <summary>On a busy machine clients may miss the moment; what a fault can never find, it does not find at the third time either.</summary>
    [TestCaseSource(nameof(Names))]
    [Retry(3)]
    [Category("Nightly")]
    public async Task Each_fault_exposes_its_target_bug(string name)
    {
        var (flaw, fault) = Bites[name];

        Assert.That((await Trial.RunAsync(flaw, fault)).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    /// <summary>Without the fault nobody would know.</summary>
    [Test]
    [Category("Nightly")]
    public async Task A_buggy_node_is_valid_without_faults([Values] Flaw flaw) => await IsValidAsync(flaw);

    [Test]
    public async Task A_correct_node_is_valid_under_all_faults() => await IsValidAsync(Flaw.None, [.. Bites.Values.Select(bite => bite.Fault with { })]);

    private static async Task IsValidAsync(Flaw flaw, params Fault[] faults)
    {
        var verdict = await Trial.RunAsync(flaw, faults);

        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Valid), string.Join('\n', verdict.Results.SelectMany(result => result.Findings.Select(finding => $"{result.Checker}: {finding.Message}"))));
    }
}
