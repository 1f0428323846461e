using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class RetiredKeysTests
{
    [TestCase(9, false)]
    [TestCase(10, false)]
    [TestCase(11, true)]
    public void Old_key_use_is_late_only_if_invoked_after_the_first_response_past_the_rotation(long invoked, bool isLate)
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Rotate(201, 4)));
        using var keys = new DiskKeys(run);
        var retired = new RetiredKeys(run, keys, Rotations.Of(run, keys, CommittedLog.Of(run)));
        string? Judge(ulong index, long from, long to) =>
            retired.FindLateUse("log", Sketch.At(index), keys.Ring.Find(2)!, new Nonce(7, 1, index), [new WrittenValue("k", default, Phase.Phase2, from, to)]);

        Assert.That((Judge(202, 1, 10) is not null, Judge(203, 2, 20) is not null, Judge(204, invoked, 30) is not null), Is.EqualTo((false, false, isLate)));
    }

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
}
