using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>
/// An exit after damage is no violation, so nothing else shows that a trigger misses it. The fix of its bug would then
/// be taken for a lost guard.
/// </summary>
[TestFixture]
internal sealed class RecordedExitsTests
{
    private const string Bootstrapped = "lone, bootstrap, write";
    private const string RolledOut = "lone, bootstrap, enable-storage, enable-raft, write";
    private const string Replayed = "stops: sidecar local_epoch <= registry last_seen_local_epoch after raft replay";
    private const string NotAhead = "stops: local_epoch is not ahead of registry last_seen for dek_id node";

    /// <summary>The refusals that are right although a bug has their message, and the damage they refuse.</summary>
    private static readonly (string Message, string Damage)[] Guards =
    [
        ("before startup bump|is not ahead of registry", "old sidecar|delete (store.)?log, restart|registry [a-z]+ n1"),
        ("after raft replay", "(old|delete) sidecar.store|old sidecar <[^>]*restart"),
        ("writer-registry has no row", "(old|delete) store|wrong-groups|registry storage n1 missing"),
        ("writer-registry (row|collision)", "registry [a-z]+ n1 twin"),
        ("message authentication failed", "wrong-kek|retired-key-damaged|wrapped WRONG|entry bootstrap byte 100"),
        ("wrapped DEK is", "wrapped \"\""),
        ("mismatched purpose", "set (active|keys.[0-9].purpose)"),
        ("different key material", "set keys.01"),
        ("saturation", "epoch.6553[45]"),
        ("unknown key_id", "retired-key-dropped|old sidecar <[^>]*rotat(e-raft|ing)|entry register sealed"),
        ("read sidecar: no such file", "sidecar no-folder|^lone, write, entry"),
        ("envelope shorter than", "set raft_envelope_cutover_index -1|entry register sealed cut"),
        ("KEK not configured", "entry .*, restart without enabled without kekFile"),
    ];

    private static readonly List<(Life Life, string Exit)> Exits =
    [
        .. from one in ListGuardSteps().Concat(RecordedLives.All.Select(one => (Life.Parse(one.Key), one.Value)))
           where one.Item2.Exit is not null
           let exit = $"{LifeViolations.Stops}: {one.Item2.Exit}"
           where KnownIssueFile.ShippedIssues.SelectMany(issue => issue.Lives).Any(rule => rule.Covers(exit))
           select (one.Item1, exit),
    ];

    private static IEnumerable<(Life Life, string Exit)> Untriggered =>
        Exits.Where(one => LifeBugs.Find(KnownIssueFile.ShippedIssues, one.Life, one.Exit) is null);

    [Test]
    public void An_exit_with_the_message_of_a_bug_has_its_trigger_or_is_a_guard()
    {
        var unnamed = Untriggered.Where(one => !Guards.Any(guard => Names(guard, one.Life, one.Exit)));

        Assert.That(Exits, Has.Count.GreaterThan(500));
        Assert.That(string.Join('\n', unnamed), Is.Empty);
    }

    [Test]
    public void Each_named_guard_was_recorded() =>
        Assert.That(Guards.Where(guard => !Untriggered.Any(one => Names(guard, one.Life, one.Exit))), Is.Empty);

    [TestCase("lone, write, stop, start, sidecar torn, call bootstrap, repair", Replayed, "U-131")]
    [TestCase("lone, write, stop, start, no-space call bootstrap, repair", Replayed, "U-131")]
    [TestCase("lone, write, stop, entry bootstrap intact, start", Replayed, "U-131")]
    [TestCase("lone, bootstrap, stop, sidecar torn, start, repair", Replayed, null)]
    [TestCase($"{RolledOut}, delete sidecar+store", Replayed, null)]
    [TestCase($"{Bootstrapped}, stop, entry enable-raft byte 7 2, start", NotAhead, "U-129")]
    [TestCase($"{RolledOut}, old sidecar+store @2", NotAhead, "U-129")]
    [TestCase($"{RolledOut}, restart, write, old sidecar+store @4", NotAhead, null)]
    [TestCase($"{RolledOut}, stop, start, call rotate-raft epoch=9 tick, write, start", NotAhead, "U-130")]
    [TestCase($"{Bootstrapped}, restart, write, repeat, enable-storage, restart", "storage-nonce-reused", "U-05")]
    [TestCase($"{Bootstrapped}, restart, rotate-raft, write, repeat, write, restart", "storage-nonce-reused", null)]
    [TestCase($"{Bootstrapped}, repeat, enable-storage, write, restart", "storage-nonce-reused", null)]
    [TestCase($"{RolledOut}, call rotate-raft dek=7, call rotate-storage key=10 dek=7", "raft-nonce-reused", null)]
    [TestCase($"{RolledOut}, call rotate-storage key=1 dek=7", "storage-nonce-reused", null)]
    public void Only_one_bug_lists_it(string life, string violation, string? id) => Assert.That(
        KnownIssueFile.ShippedIssues.Where(issue => LifeBugs.Find([issue], Life.Parse(life), violation) is not null)
            .Select(issue => issue.Id),
        Is.EqualTo(id is null ? [] : (string[])[id]));

    [TestCase("rotation DEK material: DEK material must not be reused across identities or purposes", "U-38")]
    [TestCase("write sidecar: the key table is empty", null)]
    [TestCase(null, null)]
    public void A_halted_node_that_had_to_be_killed_is_known_only_by_its_logged_reason(string? error, string? id)
    {
        var life = Life.Parse("three-voters, bootstrap, hold append rotate-raft send rotate-storage dek=8");
        var line = error is null ? null : $"ERROR encryption FSM apply requested halt err=\"apply rotation: {error}\"";

        var violation = $"{LifeViolations.PeerStops}: {LifeObserver.DescribeHalt(line)}";

        Assert.That(LifeBugs.Find(KnownIssueFile.ShippedIssues, life, violation)?.Id, Is.EqualTo(id));
    }

    private static bool Names((string Message, string Damage) guard, Life life, string exit) =>
        RecordedGuards.Matches(exit, guard.Message) && RecordedGuards.Matches(life.FormatForTriggers(), guard.Damage);

    private static IEnumerable<(Life, LifeOutcome)> ListGuardSteps() =>
        from recorded in RecordedGuards.Cases
        join row in GuardTable.Cases on RecordedGuards.Translate(recorded.Key) equals row.Text
        where !row.Life.IsPair
        from step in RecordedGuards.ListOutcomes(recorded.Key, row)
        select step;
}
