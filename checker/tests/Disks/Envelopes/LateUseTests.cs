using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>The proofs that a row or an entry was written after a cutover or a rotation.</summary>
internal sealed class LateUseTests
{
    [TestCase(1U, 4.1, ExpectedResult = false)]
    [TestCase(1U, 4.2, ExpectedResult = true)]
    [TestCase(3U, 9.0, ExpectedResult = false)]
    public bool After_several_rotations_the_timeline_dates_a_value(uint key, double invoked) => IsLate(
        new RunSketch().Step(1, "bootstrap", 1).Step(4, "rotate-storage", 5).Step(6, "rotate-storage", 3),
        key, invoked);

    [Test]
    public void A_key_that_no_step_activated_is_not_known_to_be_replaced() =>
        Assert.That(IsLate(new RunSketch().Step(4, "rotate-storage", 5).Step(6, "rotate-storage", 3), 1, 9), Is.False);

    [TestCase(1U, true, ExpectedResult = true)]
    [TestCase(1U, false, ExpectedResult = false)]
    [TestCase(2U, true, ExpectedResult = false)]
    [TestCase(3U, true, ExpectedResult = false)]
    public bool After_one_rotation_the_phase_dates_a_value_of_the_default_group(uint key, bool isDefault) =>
        IsLate(new RunSketch().Step(4, "rotate-storage"), key, 9, isDefault);

    [Test]
    public void Of_two_keys_without_their_rotations_neither_is_known_to_be_the_first()
    {
        var wrapped = Convert.ToBase64String(Sealer.Wrap(Sketch.Run().Kek.ToArray(), new byte[32], new byte[12]));
        var fifth = $$""" "5": { "purpose": "storage", "wrapped": "{{wrapped}}", "local_epoch": 1 },""";

        Assert.That(IsLate(new RunSketch(), 1, 9, moreKeys: fifth), Is.False);
    }

    [Test]
    public void A_row_is_dated_by_its_value_if_no_log_has_the_rotation([Values] bool isLogged)
    {
        var value = new byte[40];
        var node = Sketch.Node("n1", isLogged ? [Sketch.Put(150, "!redis|str|k", Sealer.StringBody(value))] : [])
            .WithStore(Sketch.Sealed("!redis|str|k", Sketch.Version(150), body: Sealer.StringBody(value)));

        Check(Sketch.Run(node) with
        {
            PhasesReached = [Phase.RotatedStorage],
            Canaries = [new(Phase.RotatedStorage, "k", value, Acked: false)],
        }).AssertKinds("rotated-key-used");
    }

    [TestCase(99UL, false, "")]
    [TestCase(99UL, true, "")]
    [TestCase(101UL, false, "clear-after-cutover")]
    public void A_version_of_two_entries_is_wrong_only_if_it_is_for_both(ulong first, bool isEncrypted, string kinds)
    {
        var (version, request) = (Sketch.Version(5), ForgedRequest.Of("a", Sketch.Version(5), [1]));
        var row = isEncrypted ? Sketch.Sealed("a", version) : Sealer.Clear("a", version, [1]);
        var node = Sketch.Node("n1", Sketch.Entry(first, request), Sketch.Entry(105, request))
            .WithSnapshot(150, Sketch.Writer(1, "n1"), row);

        Check(Sketch.Run(node)).AssertKinds(kinds);
    }

    [TestCase(false, "clear-after-cutover")]
    [TestCase(true, "unreadable?")]
    public void Only_an_intact_snapshot_proves_that_a_row_came_later(bool isDamaged, string kinds)
    {
        var earlier = ForgedSnapshot.Of([Sketch.Applied(128)]);
        earlier[^1] ^= (byte)(isDamaged ? 1 : 0);

        Check(Sketch.Run(Sketch.Node("n1").WithSnapshot(150, Sealer.Clear("a", 5, [1]))
            .WithFile("data/n1/fsm-snap/0000000000000080.fsm", earlier))).AssertKinds(kinds);
    }

    /// <summary>A forged transaction starts one tick before it commits.</summary>
    [TestCase(4, 1UL)]
    [TestCase(33, 2UL)]
    public void Entries_that_were_not_in_flight_prove_a_rotation_without_effect(int count, ulong ticks)
    {
        var node = Sketch.Node("n2", Sketch.Rotate(201, 4));
        for (var index = 202UL; index < 202 + (ulong)count; index++)
        {
            node.Log.Add(Sketch.Entry(index, ForgedRequest.Of("k", Sketch.Version(0) + (index * ticks), [1])));
            node.Log.Add(new(2, index, []) { Commit = index });
        }

        var result = Check(Sketch.Run(node));

        Assert.That(result.Looked["old-key-entries"], Is.EqualTo(count));
        result.AssertKinds("rotation-without-effect rotation-without-effect?");
    }

    [Test]
    public void A_writer_may_not_return_to_its_old_key() => Check(Sketch.Run(
            Sketch.Node("n1", Sketch.Rotate(201, 4), Sketch.Entry(202, [2], key: 4), Sketch.Entry(900, [2]))))
        .AssertKinds("rotated-key-used");

    private static CheckResult Check(RunRecord run) => new EnvelopeChecker().Check(run, CancellationToken.None);

    private static bool IsLate(RunSketch steps, uint key, double invoked, bool isDefault = true, string moreKeys = "")
    {
        steps.Call(invoked, "n1", "write", "k");
        var node = Sketch.Node("n1", Sketch.Rotate(150, 3)).WithSidecar("\"keys\": {", "\"keys\": {" + moreKeys);
        var run = Sketch.Run(node) with
        {
            Timeline = steps.Run.Timeline,
            History = steps.Run.History,
            PhasesReached = [Phase.RotatedStorage],
        };
        using var keys = new DiskKeys(run, isDefault);
        return new RetiredKeys(run, keys, Rotations.Of(run, keys, CommittedLog.Of(run)))
            .SealedLate(keys.Ring.Find(key)!, new WrittenValue("k", default, Phase.RotatedStorage, 0, 1));
    }
}
