using System.Text;
using Elastickv.Node.Defects.Clients;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine.Entries;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Defects.Clients;

/// <summary>The planted defect <c>ack-before-commit</c> lies about plain SETs only; every other command waits for its true answer.</summary>
public sealed class AckBeforeCommitTests
{
    [Test]
    public void A_plain_SET_is_acknowledged_early() =>
        Assert.That(AckBeforeCommit.Answer(Payload(isMulti: false, "set", "key", "value")), Is.InstanceOf<ReadOnlyMemory<byte>>());

    [TestCase("INCR", "key")]
    [TestCase("SET", "key", "value", "NX")]
    [TestCase("DEL", "key")]
    public void Other_commands_are_not_acknowledged_early(params string[] words) =>
        Assert.That(AckBeforeCommit.Answer(Payload(isMulti: false, words)), Is.Null);

    [Test]
    public void Transactions_and_admin_entries_are_not_acknowledged_early()
    {
        using (Assert.EnterMultipleScope())
        {
            Assert.That(AckBeforeCommit.Answer(Payload(isMulti: true, "SET", "key", "value")), Is.Null);
            Assert.That(AckBeforeCommit.Answer(new byte[] { (byte)Opcode.Bootstrap, 1, 2 }), Is.Null);
            Assert.That(AckBeforeCommit.Answer(ReadOnlyMemory<byte>.Empty), Is.Null);
        }
    }

    private static byte[] Payload(bool isMulti, params string[] words)
    {
        var request = new Request { Multi = isMulti, Commands = { new Command { Args = { words.Select(word => ByteString.CopyFrom(Encoding.UTF8.GetBytes(word))) } } } };
        return [(byte)Opcode.Single, .. request.ToByteArray()];
    }
}
