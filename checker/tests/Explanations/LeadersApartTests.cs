using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class LeadersApartTests
{
    /// <summary>Each word is a group and its new leader, one time unit after the word before.</summary>
    [TestCase("1n1 2n1 2 2n1", ExpectedResult = "")]
    [TestCase("1n1 2n2 3n2 2n1 3n1 3n1", ExpectedResult = "1-4")]
    [TestCase("1n1 2n2 1n2 2n3 2", ExpectedResult = "1-2 3-4")]
    public string The_trigger_lasts_while_different_nodes_lead(string polls)
    {
        var timeline = polls.Split(' ').Select((poll, time) => RunEvent.Of(
            time, RaftObserved.Kind, GroupLeaderSeen.Name, poll.Length > 1 ? [poll[1..]] : [],
            new GroupLeaderSeen(poll[0] - '0')));

        return string.Join(' ', TriggerEvents.FindLeadersApart([.. timeline]).Select(one => $"{one.Begin}-{one.End}"));
    }
}
