using System.Text;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Clusters.Containers;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
[Category("Slow")]
internal sealed class LiveLifeTests
{
    public static LifeRunner CreateRunner(string folder, string? defect = null, Driver driver = Driver.Process) =>
        LifeSession.CreateRunner(
            Subjects.Name(driver, BuiltPrograms.Node, null, commit: null),
            RandomPlans.Defaults with { Defect = defect },
            folder);

    [Test]
    public async Task A_life_branches_from_stored_folders([Values(Driver.Process, Driver.Docker)] Driver driver)
    {
        using var engine = driver == Driver.Docker ? await RealEngine.ConnectAsync() : null;
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, driver: driver);
        var trunk = Life.Parse("lone, bootstrap, enable-storage, write");

        var refused = await runner.RunAsync(trunk.Then("restart wrong-kek"), TrialKind.First, CancellationToken.None);
        var restarted =
            await runner.RunAsync(trunk.Then("restart").Then("write"), TrialKind.First, CancellationToken.None);

        Assert.That(refused.Exit, Does.Contain("unwrap"));
        Assert.That(refused.HasCrashed, Is.False);
        Assert.That(restarted[LifeOutcome.Rows], Is.SupersetOf(["r.3: key 1, n1, epoch 0", "s.5: key 1, n1, epoch 1"]));
        Assert.That(refused[LifeOutcome.Violations].Concat(restarted[LifeOutcome.Violations]), Is.Empty);
    }

    [Test]
    public async Task A_new_step_is_one_record()
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path);
        var step =
            new LifeStep("rotate-far", "rotate to key 70", new KeyCall(KeyVerb.RotateRaft) { Key = 70 }, _ => null);

        var outcome = await runner.RunAsync(Life.Parse("lone, bootstrap").Then(step), TrialKind.First, default);

        Assert.That(outcome[LifeOutcome.Keys], Does.Contain("active: key 1 and key 70"));
    }

    /// <summary>Each case shows that its damage reaches the node.</summary>
    [TestCase("BSR, kek pipe, start", Driver.Process, "exits: .*regular file")]
    [TestCase("BSR, kek mode 640, start", Driver.Docker, "exits: .*has mode")]
    [TestCase("BSR, sidecar loop, start", Driver.Docker, "exits: .*sidecar")]
    [TestCase("BSR, start disk-full", Driver.Process, "exits: ")]
    [TestCase("BSR, start disk-full", Driver.Docker, "Unimplemented")]
    [TestCase("BSR, no-space start", Driver.Process, "exits: .*No space left")]
    [TestCase("B, start, no-space call rotate-raft", Driver.Process, "exits: .*No space left")]
    [TestCase("B, start, no-space call rotate-raft, repair", Driver.Process, "active: key 1 and key 9")]
    [TestCase("B, entry rotate-storage intact, start", Driver.Process, "active: key 9 and key 2")]
    [TestCase("B, entry rotate-storage cut 7, start", Driver.Docker, "exits: ")]
    [TestCase("BSR, registry storage n1 9, start", Driver.Process, "exits: .*local_epoch")]
    [TestCase("B, start, sidecar blocked, call rotate-raft", Driver.Docker, "exits: ")]
    [TestCase("B, start, sidecar blocked, call rotate-raft, repair", Driver.Process, "active: key 1 and key 9")]
    [TestCase("BSR, read 1 torn start", Driver.Process, "exits: .*sidecar")]
    [TestCase("BS, rows, start", Driver.Process, "byte 0 3: Unknown.*intact: 6 bytes")]
    public async Task A_guard_fires(string text, Driver driver, string expected)
    {
        using var engine = driver == Driver.Docker ? await RealEngine.ConnectAsync() : null;
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, driver: driver);
        var steps = text.Split(", ");

        var outcome = await runner.RunAsync(
            steps[1..].Aggregate(GuardTable.ParsePhase(steps[0]).Then("stop"), (life, step) => life.Then(step)),
            TrialKind.First,
            CancellationToken.None);

        if (text.Contains("no-space", StringComparison.Ordinal) && !await CanMountAsync(disks.Path))
            Assert.Ignore("This user cannot create user namespaces");
        Assert.That($"{outcome}", Does.Match($"(?i){expected}"));
        Assert.That(outcome[LifeOutcome.Violations], Is.Empty);
    }

    [Test]
    public async Task A_violation_comes_with_the_request_its_error_and_the_log()
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, "lost-sidecar-accepted");
        var life = Life.Parse("lone, bootstrap, enable-storage, write, delete sidecar");

        var outcome = await runner.RunAsync(life, TrialKind.Replay, CancellationToken.None);

        Assert.That(outcome.Evidence.Lines, Has.One.Match("^RawGet r.3: .*key").And.Some.StartsWith("log of n1: "));
        Assert.That(outcome.Evidence.Lines, Has.One.Contains("serves Raft and gRPC"), "only the last start is quoted");
    }

    [Test]
    public async Task A_kept_log_has_only_its_own_life_with_a_mark_at_each_step()
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, "lost-sidecar-accepted");
        var trunk = Life.Parse("lone, bootstrap, enable-storage, write");
        var refused = await runner.RunAsync(trunk.Then("restart wrong-kek"), TrialKind.First, default);

        var outcome = await runner.RunAsync(trunk.Then("delete sidecar"), TrialKind.First, default);

        var log = Encoding.UTF8.GetString(outcome.Files.Single(file => file.Path == "n1/node.log").ReadContent().Span);
        Assert.That(log, Does.Not.Contain(refused.Errors.Single().Text));
        Assert.That(
            log.Split('\n').Where(line => line.StartsWith("====", StringComparison.Ordinal)
                    || line.Contains("serves Raft and gRPC", StringComparison.Ordinal))
                .Select(line => line[0] == '=' ? line["==== step ".Length..] : "up"),
            Is.EqualTo(["0: lone", "up", "1: bootstrap", "2: enable-storage", "3: write", "4: delete sidecar", "up"]));
    }

    [Test]
    public async Task A_limit_that_a_step_sets_is_no_shortage_of_the_machine()
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path);
        var limit = MachineResources.FileSize with { ReadFree = () => 1L << 40 };
        using var watch = new ShortageWatch([limit], KernelCounters.Local);

        var outcome = await runner.RunAsync(
            Life.Parse("lone, bootstrap, write, stop, start disk-full"), TrialKind.First, CancellationToken.None);

        Assert.That(outcome.Errors.Single().Text, Does.Contain("too large").IgnoreCase);
        Assert.That(watch.Find(), Is.Null);
    }

    [Test]
    public async Task A_panic_in_place_of_a_refusal_is_a_crash()
    {
        using var disks = TemporaryFolder.Create("lives");
        var wrapper = Path.Combine(disks.Path, "panics");
        await File.WriteAllTextAsync(wrapper, $"""
            #!/bin/sh
            case "$*" in *encryption-enabled* | *help*) exec '{BuiltPrograms.Node}' "$@" ;; esac
            printf 'panic: assignment to entry in nil map\n\ngoroutine 1 [running]:\nmain.run()\n' >&2
            exit 2
            """);
        File.SetUnixFileMode(wrapper, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        await using var runner = LifeSession.CreateRunner(
            Subjects.Name(Driver.Process, wrapper, null, commit: null), RandomPlans.Defaults, disks.Path);

        var outcome = await runner.RunAsync(
            Life.Parse("lone, bootstrap, restart without enabled"), TrialKind.Replay, CancellationToken.None);

        Assert.That(outcome.Exit, Does.Contain("nil map"));
        Assert.That(outcome.HasCrashed, Is.True);
    }

    [TestCase("lone, bootstrap, enable-raft, write, delete sidecar+store", null)]
    [TestCase("lone, bootstrap, enable-raft, write, delete sidecar+store", "refusal-raises-epoch")]
    [TestCase("lone, bootstrap, enable-storage, write, restart, write, old sidecar+store @2", null)]
    public async Task The_reference_node_refuses_a_rollback_that_only_its_log_shows(string life, string? defect)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, defect);

        var outcome = await runner.RunAsync(Life.Parse(life), TrialKind.Replay, CancellationToken.None);

        Assert.That(outcome.Exit, Does.Contain("local_epoch"));
        Assert.That(outcome[LifeOutcome.Violations], Is.Empty);
    }

    [TestCase("lone, bootstrap, enable-storage, write, restart, write, old sidecar+store+log @3, write", null, null)]
    [TestCase("pair, bootstrap, enable-storage", "storage-envelope-skipped", LifeViolations.ClearStore)]
    [TestCase("lone, bootstrap, write", "keys-in-log", LifeViolations.KeyOnDisk)]
    [TestCase("lone, bootstrap, enable-storage, write", "values-in-log", LifeViolations.ClearStore)]
    public async Task Only_a_bug_is_a_violation(string life, string? defect, string? violation)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, defect);

        var outcome = await runner.RunAsync(Life.Parse(life), TrialKind.Replay, CancellationToken.None);

        Assert.That(outcome[LifeOutcome.Status], Is.EqualTo([LifeOutcome.Runs]));
        Assert.That(outcome[LifeOutcome.Violations].SingleOrDefault(), Is.EqualTo(violation));
    }

    private static async Task<bool> CanMountAsync(string folder)
    {
        try
        {
            using var full = await FullFolder.MountAsync(folder, CancellationToken.None);
            return true;
        }
        catch (NotSupportedException)
        {
            return false;
        }
    }
}
