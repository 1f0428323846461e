using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class LoggedLeadershipTests
{
    private const long Millisecond = 1_000_000;

    /// <summary>
    /// n1 leads until 3 ms, when n2 has stored a write in term 3. n3 only voted for itself in term 2. Polling saw n3
    /// from 0 ms, and nobody from <paramref name="lost"/>.
    /// </summary>
    [TestCase("n1", 1, 1, ExpectedResult = true)]
    [TestCase("n1", 1, 2, ExpectedResult = false)]
    [TestCase("n1", 4, 1, ExpectedResult = false)]
    [TestCase("n2", 4, 1, ExpectedResult = true)]
    [TestCase("n3", 2, 1, ExpectedResult = false)]
    [TestCase("n3", 1, 2, ExpectedResult = true)]
    public bool Where_polling_saw_no_leader_the_terms_name_it(string node, int time, int lost)
    {
        var run = new LoggedRun { Groups = [new([], null, new() { [1] = "n1", [2] = "n3", [3] = "n2" })] };
        run.Entry(1, 2, TestRows.Text("r", "CNRYa")).Calls("write r CNRYa").Term = 3;
        run.Entry(2, 3, TestRows.Text("r", "CNRYb")).Calls("write r CNRYb").Calls("read r CNRYb");
        run.Timeline.Add(RunEvent.Of(0, RaftObserved.Kind, "", ["n3"], new GroupLeaderSeen(1)));
        run.Timeline.Add(RunEvent.Of(lost * Millisecond, RaftObserved.Kind, "", [], new GroupLeaderSeen(1)));

        return LoggedLeadership.Of(run.ToRecord().ToEvidence())
            .FindFirstLead(node, time * Millisecond, time * Millisecond) is not null;
    }
}
