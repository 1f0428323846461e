using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Promises;

internal sealed class RacedCallsTests
{
    /// <summary>
    /// <c>+1</c> and <c>-1</c> acknowledge a change of absent1, with a quote in group 2. <c>x</c> is a refusal, and
    /// <c>=13</c> a list of every node with absent1 and absent3.
    /// </summary>
    [TestCase("x x +3 =3 x x -3 =", ExpectedResult = "")]
    [TestCase("+1 +3 =13 x -3 =1", ExpectedResult = "")]
    [TestCase("+1 +2' =2 -2' =1 = -1 =", ExpectedResult = "")]
    [TestCase("x +3 = -3 =", ExpectedResult = "wrong")]
    [TestCase("x +3 =13 -3 =", ExpectedResult = "wrong")]
    [TestCase("x +3 =3 -3 =3", ExpectedResult = "wrong")]
    [TestCase("x +3 =3 x =", ExpectedResult = "wrong")]
    [TestCase("+1 +2' =2 =2 -1 -2' = =", ExpectedResult = "wrong")]
    [TestCase("x x = x x =", ExpectedResult = "untested")]
    [TestCase("x +3 =3 -3 =", "absent3", ExpectedResult = "")]
    [TestCase("x +3 =3 -3 =", "absent1", ExpectedResult = "wrong")]
    public string The_members_follow_from_the_acknowledged_changes(string replies, string logged = "n9")
    {
        var sketch = new RunSketch();
        foreach (var (time, reply) in replies.Split(' ').Index())
        {
            var learners = string.Concat(reply[1..].Select(id => $"absent{id} (learner), "));
            EventData data = reply[0] switch
            {
                'x' => Refuse(OperatorProbes.MemberChange),
                '=' => new ProbeAnswered(ProbeResult.Accepted, $"{learners}n1, n2, n3")
                {
                    Probe = OperatorProbes.Members.Name,
                },
                _ => new MemberChangeAcknowledged($"absent{reply[1]}", reply[0] == '-', 5) { Group = reply.Length - 1 },
            };
            foreach (var node in sketch.Run.Nodes.Take(reply[0] == '=' ? 3 : 1))
                sketch.Event(time, EffectObserved.Kind, "race", node, data);
        }

        using var change = new MemoryStream();
        using var writer = new BinaryWriter(change);
        writer.Write(new byte[] { 0x10, 3, 0x18 });
        writer.Write7BitEncodedInt64((long)FullNodeId.Of(logged));
        var log = new LoggedMembers();
        log.Add(1, new WalEntry(1, 2, 5, change.ToArray(), "wal", 0));
        return Check(sketch, new LoggedKeys([]), log);
    }

    /// <summary>The calls span entries 11 to 20, of which 12 repeats the cutover.</summary>
    [TestCase(15UL, EncryptionEntryKind.Rotation, ExpectedResult = "")]
    [TestCase(21UL, EncryptionEntryKind.EnableStorageEnvelope, ExpectedResult = "")]
    [TestCase(15UL, EncryptionEntryKind.EnableStorageEnvelope, ExpectedResult = "wrong")]
    [TestCase(20UL, null, ExpectedResult = "wrong")]
    [TestCase(10UL, null, ExpectedResult = "untested")]
    public string A_refused_key_change_must_not_take_effect(ulong rotation, EncryptionEntryKind? acknowledged)
    {
        var sketch = new RunSketch().Event(1, EffectObserved.Kind, "race", "n1", Refuse(OperatorProbes.KeyChange))
            .Event(1, EffectObserved.Kind, "race", "n1", new CallsRaced(10, 20));
        if (acknowledged is { } kind)
        {
            var reply = new KeyChangeAcknowledged(OperatorProbes.KeyChange.Name, kind, 3, rotation);
            sketch.Event(1, EffectObserved.Kind, "race", "n1", reply);
        }

        var log = new LoggedKeys(new()
        {
            [5] = new(EncryptionEntryKind.EnableStorageEnvelope, KeyPurpose.Storage, 1, []),
            [12] = new(EncryptionEntryKind.EnableStorageEnvelope, KeyPurpose.Storage, 3, []),
            [rotation] = new(EncryptionEntryKind.Rotation, KeyPurpose.Storage, 3, []),
        });
        return Check(sketch, log, new LoggedMembers());
    }

    private static ProbeAnswered Refuse(Probe probe) => new(ProbeResult.Refused, "pending") { Probe = probe.Name };

    private static string Check(RunSketch sketch, LoggedKeys keys, LoggedMembers members) => string.Concat(
        RacedCalls.FindAll(sketch.Run).Single().Check(new(keys), new(members)).Select(one => one.Item2)
            .Where(answer => answer.Answer != answer.Expected)
            .Select(answer => answer.Result == ProbeResult.Inconclusive ? "untested" : "wrong")
            .Distinct(StringComparer.Ordinal));
}
