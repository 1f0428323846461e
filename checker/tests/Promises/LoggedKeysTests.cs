using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Promises;

/// <summary>Replies are compared with the log of a real node, whose sidecar says what is right.</summary>
public sealed class LoggedKeysTests
{
    private static readonly LoggedKeys Log = LoggedKeys.Read(new RealCut("aged").Run);

    private static readonly Sidecar Own = SidecarReader.Read(SidecarFile.Of(Captured.Image("aged"))!, out _)!;

    private static readonly KeysReported Right = new("", Own.ActiveStorage, Own.ActiveRaft, [.. Own.Keys.Keys])
    {
        From = Own.RaftAppliedIndex,
        Until = Own.RaftAppliedIndex,
        StorageEnvelope = true,
        RaftCutover = Own.RaftCutover,
    };

    [Test]
    public void A_reply_must_have_the_keys_and_cutovers_of_the_log()
    {
        KeysReported[] wrong =
        [
            Right with { Keys = [Own.ActiveStorage, Own.ActiveRaft] },
            Right with { ActiveStorage = Own.Keys.Keys.First() },
            Right with { StorageEnvelope = false },
            Right with { RaftCutover = Own.RaftCutover + 1 },
            Right with { From = Own.StorageCutover, Until = Own.StorageCutover },
            Right with { Writer = FullNodeId.Of("n1") },
        ];

        Assert.That(Agrees(Log.Compare(Right)), Is.True, Log.Compare(Right).ToString());
        Assert.That(Agrees(Log.Compare(Right with { From = 1, StorageEnvelope = null, RaftCutover = null })), Is.True);
        Assert.That(wrong.Select(reply => Agrees(Log.Compare(reply))), Is.All.False);
    }

    [Test]
    public void An_acknowledged_index_must_be_that_of_the_entry([Values(0UL, 1UL)] ulong error)
    {
        var reply = new KeyChangeAcknowledged(
            "", EncryptionEntryKind.EnableStorageEnvelope, Own.Keys.Keys.First(), Own.StorageCutover + error);

        Assert.That(Agrees(Log.Compare(reply)), Is.EqualTo(error == 0));
    }

    [Test]
    public void A_reply_without_keys_is_right_only_before_the_bootstrap()
    {
        var empty = new KeysReported("", 0, 0, []) { Until = Own.RaftAppliedIndex, StorageEnvelope = false, RaftCutover = 0 };

        Assert.That(Agrees(Log.Compare(empty)), Is.True);
        Assert.That(Agrees(Log.Compare(empty with { StorageEnvelope = true })), Is.False);
        Assert.That(Agrees(Log.Compare(empty with { From = Own.StorageCutover })), Is.False);
    }

    [Test]
    public void Without_a_log_nothing_is_decided() => Assert.That(Agrees(new LoggedKeys([]).Compare(Right)), Is.Null);

    private static bool? Agrees(ProbeAnswered answer) =>
        answer.Result == ProbeResult.Inconclusive ? null : answer.Answer == answer.Expected;
}
