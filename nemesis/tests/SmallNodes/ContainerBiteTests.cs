using DotNet.Testcontainers.Images;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Clusters.Containers;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>
/// Containers of nodes that ask each other by datagrams: what only packets show, for a stream loses nothing and brings nothing twice, and what is done to the clock and the disk of a container
/// in another way than to those of a process.
/// </summary>
[Parallelizable(ParallelScope.Children)]
[Category("Nightly")]
internal sealed class ContainerBiteTests
{
    private const double Share = 0.3;

    private static readonly Dictionary<string, (Flaw Flaw, Fault Fault)> Bites = new (Flaw Flaw, Fault Fault)[]
    {
        (Flaw.Unconfirmed, new PacketLoss { Share = Share, Nodes = ["n2"] }),
        (Flaw.Orderly, new PacketDuplication { Share = Share, Nodes = ["n2"] }),
        (Flaw.Dated, new ClockJump { Seconds = -60, Nodes = ["n1"] }),
        (Flaw.Unflushed, new PowerLoss { Nodes = ["n1"] }),
        (Flaw.Overfull, new DiskFull { Nodes = ["n1"] }),
        (Flaw.Hasty, new SlowDisk { Seconds = 0.75, Nodes = ["n1"] }),
    }.ToDictionary(bite => bite.Fault.Name);

    private EngineClient? _engine;
    private IFutureDockerImage? _image;

    /// <summary>The faults that are shown here.</summary>
    public static IEnumerable<string> Names => Bites.Keys;

    [OneTimeSetUp]
    public async Task OneTimeSetUpAsync()
    {
        _engine = await RealEngine.ConnectAsync();
        _image = await SmallImage.CreateAsync(_engine);
    }

    [OneTimeTearDown]
    public async Task OneTimeTearDownAsync()
    {
        if (_image is not null)
        {
            await _image.DeleteAsync();
            await _image.DisposeAsync();
        }

        _engine?.Dispose();
    }

    /// <summary>On a busy machine clients may miss the moment; what a fault can never find, it does not find at the third time either.</summary>
    [TestCaseSource(nameof(Names))]
    [Retry(3)]
    public async Task Each_container_fault_exposes_its_target_bug(string name)
    {
        var (flaw, fault) = Bites[name];

        Assert.That((await RunAsync(flaw, fault)).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    /// <summary>Without the fault nobody would know.</summary>
    [TestCase(Flaw.Unconfirmed)]
    [TestCase(Flaw.Orderly)]
    [TestCase(Flaw.Dated)]
    [TestCase(Flaw.Unflushed)]
    [TestCase(Flaw.Overfull)]
    [TestCase(Flaw.Hasty)]
    public async Task A_buggy_node_is_valid_without_faults(Flaw flaw) => IsValid(await RunAsync(flaw));

    [Test]
    public async Task A_correct_node_is_valid_under_all_container_faults() => IsValid(await RunAsync(Flaw.None, [.. Bites.Values.Select(bite => bite.Fault)]));

    private static void IsValid(RunVerdict verdict) =>
        Assert.That(verdict.Verdict, Is.EqualTo(Verdict.Valid), string.Join('\n', verdict.Results.SelectMany(result => result.Findings.Select(finding => $"{result.Checker}: {finding.Message}"))));

    private static async Task<RunVerdict> RunAsync(Flaw flaw, params Fault[] faults)
    {
        using var folder = new TestFolder();
        var options = new DockerClusterOptions
        {
            Engine = EngineAddress.FromEnvironment(),
            Image = SmallImage.Name,
            Tuning = Trial.TuningOf(flaw, faults),
            RunDirectory = folder.At("run"),
            HasVolumes = faults.Any(fault => fault.NeedsVolumes),
        };
        if (options.HasVolumes && !Environment.IsPrivilegedProcess)
            Assert.Ignore("disk faults need root");
        await using var cluster = await DockerCluster.CreateAsync(options, TimeProvider.System, default);
        Assert.That(faults.Select(fault => fault.ObstacleOn(cluster.Machine)), Is.All.Null);
        return await Trial.RunAsync(cluster, faults);
    }
}
