using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Promises;

/// <summary>Replies are compared with the log of a real node, whose sidecar says what is right.</summary>
internal sealed class LoggedKeysTests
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

    /// <summary>Entry 2 adds key 3 with epoch 4, and entry 3 raises that to 5.</summary>
    [TestCase(1UL, null, ExpectedResult = true)]
    [TestCase(2UL, null, ExpectedResult = false)]
    [TestCase(2UL, 4U, ExpectedResult = true)]
    [TestCase(3UL, 4U, ExpectedResult = false)]
    [TestCase(1UL, 6U, ExpectedResult = false)]
    public bool? An_epoch_must_be_that_of_some_moment_during_the_resync(ulong from, uint? epoch)
    {
        var log = new LoggedKeys(new()
        {
            [1] = new(EncryptionEntryKind.Bootstrap, KeyPurpose.Unspecified, 1, [new(2, 8, 0)]),
            [2] = new(EncryptionEntryKind.Rotation, KeyPurpose.Storage, 3, [new(3, 7, 4)]),
            [3] = new(EncryptionEntryKind.Registration, KeyPurpose.Unspecified, 3, [new(3, 7, 5)]),
        });
        var none = ImmutableSortedDictionary<uint, uint>.Empty;
        var reply = new KeysReported("", 3, 2, [1, 2, 3]) { From = from, Until = 3, Writer = 7 };

        return Agrees(log.Compare(reply with { Epochs = epoch is { } known ? none.Add(3, known) : none }));
    }

    [Test]
    public void A_reply_without_an_upper_bound_may_be_ahead_of_its_index_but_not_behind()
    {
        var open = Right with { Until = uint.MaxValue };

        Assert.That(Agrees(Log.Compare(open with { From = Own.StorageCutover })), Is.True);
        Assert.That(Agrees(Log.Compare(open with { RaftCutover = 0 })), Is.False);
    }

    [Test]
    public void Without_a_log_nothing_is_decided() => Assert.That(Agrees(new LoggedKeys([]).Compare(Right)), Is.Null);

    private static bool? Agrees(ProbeAnswered answer) =>
        answer.Result == ProbeResult.Inconclusive ? null : answer.Answer == answer.Expected;
}
