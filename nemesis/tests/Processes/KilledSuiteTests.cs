using System.Diagnostics;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Links;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Nemesis.Tests.Processes;

/// <summary>Whatever a suite does to its machine, kill -9 may end it in the midst of that: the next start must find it and put it right.</summary>
[Parallelizable(ParallelScope.Children)]
[Category("Nightly")]
internal sealed class KilledSuiteTests
{
    /// <summary>Packets are lost between containers only, and there in their own network namespaces, which end with them.</summary>
    /// <remarks>This cluster has no key service, no second build, no second Raft group and no points.</remarks>
    private static IEnumerable<string> Faults => FaultCatalogue.All
        .Where(fault => fault is not (PacketFault or KeyServiceOutage or RollbackNode or PointFault or StallGroup))
        .Where(fault => fault is not (RotateServiceKey or CutKeyService))
        .GroupBy(fault =>
            (fault.Group == FaultGroup.Network, fault.StopsNodes, fault.RestartsNodes, fault.WipesNodes, ToolOf(fault)))
        .SelectMany(alike => alike.Take(Thoroughness.Of(int.MaxValue, quick: 1)))
        .Select(fault => fault.Name);

    /// <summary>A fault of disks or clocks has its own means. Others leave what their whole kind does.</summary>
    private static string? ToolOf(Fault fault) =>
        fault.NeedsVolumes || fault.Group == FaultGroup.Clock || fault is ColdRestore or SnapshotRestore
            ? fault.Name
            : null;

    [TestCaseSource(nameof(Faults))]
    public async Task The_next_run_cleans_up_after_a_suite_that_was_killed_during_a_fault(string fault)
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-test-").FullName;
        Directory.CreateDirectory(Path.Combine(folder, "tmp"));
        using var suite = Start(folder, "suite", fault, folder);
        var word = await suite.StandardOutput.ReadLineAsync();
        suite.Kill();
        await suite.WaitForExitAsync();
        var before = Traces.Of(folder);

        using var next = Start(folder, "clean", folder);
        await next.WaitForExitAsync();

        var after = Traces.Of(folder);
        Directory.Delete(folder, recursive: true);
        Assert.That(word, Is.Not.Null, "the suite ended by itself");
        if (word != FaultySuite.Begun)
            Assert.Ignore(word);
        Assert.That(before, Is.Not.Empty, "nothing was looked at");
        Assert.That(after, Is.Empty);
    }

    /// <summary>Its temporary files are in a folder of its own, so that none is overlooked.</summary>
    private static Process Start(string folder, params string[] arguments) =>
        Process.Start(new ProcessStartInfo(TestProgram.Path, arguments)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            Environment = { ["TMPDIR"] = Path.Combine(folder, "tmp") },
        })!;
}
