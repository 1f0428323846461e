using System.Text;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class RetiredKeysTests
{
    [TestCase(9, ExpectedResult = false)]
    [TestCase(10, ExpectedResult = false)]
    [TestCase(11, ExpectedResult = true)]
    public bool Old_key_use_is_late_only_if_invoked_after_the_first_response_past_the_rotation(long invoked) =>
        IsLate(Sketch.Empty(2, 200), invoked);

    [Test]
    public void An_entry_that_repeats_a_value_is_not_dated_by_it() =>
        Assert.That(IsLate([.. Sketch.Empty(2, 199), Sketch.Put(200, "item", Value(1))], 11), Is.False);

    [TestCase(true, 1.0, ExpectedResult = true)]
    [TestCase(true, 3.0, ExpectedResult = false)]
    [TestCase(false, 1.0, ExpectedResult = true)]
    [TestCase(false, 3.0, ExpectedResult = false)]
    public bool A_value_that_another_entry_may_have_held_must_be_younger_than_the_rotation(
        bool isOnlyGroup, double confirmed) =>
        IsLate(Sketch.Empty(isOnlyGroup ? 150 : 2, 200), 11, confirmed, isOnlyGroup);

    [TestCase("raft", true)]
    [TestCase("storage", false)]
    public void Without_the_log_the_old_key_is_identified_only_if_its_purpose_has_two_keys(string fifth, bool isLate)
    {
        var wrapped = Convert.ToBase64String(Sealer.Wrap(Sketch.Run().Kek.ToArray(), new byte[32], new byte[12]));
        var node = Sketch.Node("n1").WithSidecar("\"keys\": {", $"\"keys\": {{ \"5\": {{ \"purpose\": \"{fifth}\", \"wrapped\": \"{wrapped}\", \"local_epoch\": 1 }},");
        var run = Sketch.Run(node) with { PhasesReached = [Phase.RotatedStorage] };
        using var keys = new DiskKeys(run);

        var retired = new RetiredKeys(run, keys, new Rotations(new CommittedLog()));

        Assert.That(retired.SealedLate(keys.Ring.Find(1)!, new WrittenValue("k", default, Phase.RotatedStorage, 1, 2)), Is.EqualTo(isLate));
    }

    private static byte[] Value(int number) =>
        Encoding.ASCII.GetBytes($"the value number {number}, which only one client wrote: {number * 7919}");

    /// <summary>
    /// Judges entry 203, which has the key that entry 201 replaced. Entry 202 holds a value that was sent at 2 s and
    /// acknowledged as operation 10.
    /// </summary>
    private static bool IsLate(ForgedEntry[] earlier, long invoked, double? confirmed = null, bool isOnlyGroup = true)
    {
        var events = new RunSketch();
        events.Call(2, "n1", "read", "other");
        if (confirmed is { } time)
            events.Event(time, RunEventKind.RolloutEnd, "", data: new RolloutEnded(RolloutResult.Done) { RaftKey = 4 });
        var node = Sketch.Node(
            "n1",
            [.. earlier, Sketch.Rotate(201, 4), Sketch.Put(202, "item", Value(1)), Sketch.Put(203, "k", Value(2))]);
        var run = Sketch.Run(node) with
        {
            History = events.Run.History,
            Timeline = events.Run.Timeline,
            Canaries =
            [
                new(Phase.Phase2, "item", Value(1), Acked: true) { Operation = 0, Acknowledgement = 10 },
                new(Phase.Phase2, "k", Value(2), Acked: true) { Operation = invoked, Acknowledgement = 30 },
            ],
        };
        using var keys = new DiskKeys(run);
        var retired = new RetiredKeys(run, keys, Rotations.Of(run, keys, CommittedLog.Of(run)))
        {
            IsOnlyGroup = isOnlyGroup,
        };
        Assert.That(Judge(202, "item"), Is.Null);
        return Judge(203, "k") is not null;

        string? Judge(ulong index, string key) => retired.FindLateUse(
            "log", Sketch.At(index), keys.Ring.Find(2)!, new Nonce(7, 1, index),
            [.. WrittenValues.In(run).ValuesOf(key)]);
    }
}
