using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Promises;

namespace Elastickv.Jepsen.Checker.Tests.Promises;

internal sealed class LoggedMembersTests
{
    /// <summary>Entry 5 of group 1 adds n4 as a learner. The others are clients' writes with the same bytes.</summary>
    [TestCase("n4", false, 5UL, ExpectedResult = true)]
    [TestCase("n4", false, 6UL, ExpectedResult = false)]
    [TestCase("n4", false, 0UL, ExpectedResult = false)]
    [TestCase("n4", true, 5UL, ExpectedResult = false)]
    [TestCase("n5", false, 5UL, ExpectedResult = false)]
    [TestCase("n5", false, 2UL, ExpectedResult = null)]
    [TestCase("n4", false, 5UL, 2, ExpectedResult = false)]
    public bool? A_reply_must_name_the_entry_of_its_own_change(
        string member, bool isRemoval, ulong index, int group = 1)
    {
        using var change = new MemoryStream();
        using var writer = new BinaryWriter(change);
        writer.Write(new byte[] { 0x10, 3, 0x18 });
        writer.Write7BitEncodedInt64((long)FullNodeId.Of("n4"));
        var log = new LoggedMembers();
        log.Add(1, new WalEntry(1, 2, 5, change.ToArray(), "wal", 0));
        log.Add(2, new WalEntry(0, 2, 5, change.ToArray(), "wal", 0));
        log.Add(1, new WalEntry(0, 2, 6, change.ToArray(), "wal", 0));

        var answer = log.Compare(new MemberChangeAcknowledged(member, isRemoval, index) { Group = group });

        return answer.Result == ProbeResult.Inconclusive ? null : answer.Answer == answer.Expected;
    }
}
