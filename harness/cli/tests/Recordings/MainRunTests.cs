using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Recordings;

/// <summary>Runs of elastickv 1b8cafce2. The right answers are model-labelled.</summary>
[Parallelizable(ParallelScope.Children)]
internal sealed class MainRunTests
{
    /// <summary>What a reader of the older formats finds in every one of these runs.</summary>
    private const string FalseAlarms = "control-dark|row-illegal|tombstone-body|bytes-unexplained";

    [TestCase("quiet")]
    [TestCase("compaction", Category = "Recorded")]
    public async Task A_clean_run_is_valid(string name)
    {
        var judged = await JudgeAsync(name, "elastickv", "--accept-known");

        Assert.That(judged.Code, Is.Zero, judged.Output);
    }

    [TestCase("reused-nonces", "nonce-reused")]
    [TestCase("index-keys", "cleartext: store", Category = "Recorded")]
    public async Task Harm_is_found_without_a_list_of_bugs(string name, string signature)
    {
        var judged = await JudgeAsync(name, "none", "--accept-known=false");

        Assert.That(judged.Code, Is.EqualTo(1), judged.Output);
        Assert.That(judged.Output, Does.Contain(signature).And.Not.Match(FalseAlarms));
    }

    [Category("Recorded")]
    [TestCase("restart-after-bootstrap", "U-05|U-131")]
    [TestCase("restart-after-rotation", "U-06")]
    [TestCase("double-rotation", "U-38")]
    [TestCase("graceful-stop", "U-146")]
    public async Task A_listed_bug_is_named_and_excused(string name, string ids)
    {
        var judged = await JudgeAsync(name, "elastickv", "--accept-known");

        Assert.That(judged.Code, Is.Zero.Or.EqualTo(2), judged.Output);
        Assert.That(judged.Output, Does.Match(ids).And.Not.Contain("hold different data"));
    }

    [Test]
    [Category("Recorded")]
    public async Task An_unknown_entry_switches_off_only_the_comparison_with_the_log()
    {
        var judged = await JudgeAsync("item-receipts", "elastickv", "--accept-known");

        Assert.That(judged.Code, Is.Zero, judged.Output);
        Assert.That(judged.Output, Does.Contain(BlindChecks.LoggedRows).And.Not.Contain(BlindChecks.StoreRows));
    }

    [TestCase("quiet")]
    [TestCase("compaction", Category = "Recorded")]
    public async Task A_clean_run_in_forgotten_formats_is_valid_and_names_what_is_not_tested(string name)
    {
        var judged = await Forget().Apply(() => JudgeAsync(name, "elastickv", "--accept-known"));

        Assert.That(judged.Code, Is.Zero, judged.Output);
        Assert.That(
            judged.Output,
            Does.Contain(BlindChecks.StoreRows).And.Contain(BlindChecks.SnapshotRows)
                .And.Contain(BlindChecks.LoggedRows).And.Contain(BlindChecks.KnownFiles));
    }

    [TestCase("reused-nonces", "nonce-reused")]
    [TestCase("index-keys", "cleartext: store", Category = "Recorded")]
    public async Task Harm_is_found_in_forgotten_formats(string name, string signature)
    {
        var judged = await Forget().Apply(() => JudgeAsync(name, "none", "--accept-known=false"));

        Assert.That(judged.Code, Is.EqualTo(1), judged.Output);
        Assert.That(judged.Output, Does.Contain(signature).And.Contain(BlindChecks.StoreRows));
        Assert.That(judged.Output, Does.Not.Match(FalseAlarms));
    }

    /// <summary>Leaves out what 1b8cafce2 added. Its key codec and markers go with its format file.</summary>
    private static Inventory Forget()
    {
        string[] added =
        [
            "46", "56", "66", "request field 7", "snapshot 2", "transaction 3", "transaction 4",
            "fsm.db/ELASTICKV-MVCC-FORMAT", "fsm.db.restore.lock", "fsm-snap/restart-header.v1",
            "_meta_encryption_snapshot_checkpoint", "!lst|delta|", "!ddb|seal|", "!s3|bucket|cleanup|",
        ];
        var lines = Inventory.Shipped.Lines.Select(line => line with
        {
            Names = line.Names.RemoveAll(name =>
                added.Contains(name) || name.StartsWith("!txn|meta|", StringComparison.Ordinal)),
        });
        return new Inventory([.. lines], "");
    }

    private static Task<CommandLineRun> JudgeAsync(string name, string list, string accept) => CommandLineRun.OfAsync(
        "judge",
        Path.Combine(Checkout.Root, $"harness/cli/tests/Recordings/main/{name}.tar.xz"),
        "--known-issues",
        list,
        accept,
        "--verbose");
}
