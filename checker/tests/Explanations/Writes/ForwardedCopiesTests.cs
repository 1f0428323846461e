using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>A write through n2 begins in term 2, and is stored in term 3 and later.</summary>
internal sealed class ForwardedCopiesTests
{
    [TestCase("n2 n1 n2 n2", 4, ExpectedResult = null)]
    [TestCase("n2 n2 n1 n2", 2, ExpectedResult = null)]
    [TestCase("n1 n1 n1 n1", 5, ExpectedResult = "a write was applied more than 2 times for each leader")]
    [TestCase("n1 n2 n2 n1", 2, ExpectedResult = "a repeated write was sent to the leader, not forwarded")]
    [TestCase("n1", 2, ExpectedResult = "the logs do not show which node led term 3")]
    public string? A_forwarded_duplicate_requires_a_leader_change_since_the_request(string leaders, int copies) =>
        FindObjection(CreateRun(leaders, copies));

    [Test]
    public void A_write_that_failed_must_not_be_stored_at_all()
    {
        var run = CreateRun("n1 n1 n1", 2);
        run.History[^1] = run.History[^1] with { Type = OperationType.Fail };

        Assert.That(FindObjection(run), Is.EqualTo("a repeated write was reported as failed"));
    }

    private static LoggedRun CreateRun(string leaders, int copies)
    {
        var run = new LoggedRun().Entry(1, 2, Text("a", "CNRYa")).Calls("write a CNRYa");
        run.Term++;
        run.Entry(2, 3, Text("b", "CNRYb")).Calls("write b CNRYb").Calls("write c CNRYc");
        run.Term++;
        for (var copy = 0UL; copy < (ulong)copies; copy++)
            run.Entry(3 + copy, 4 + copy, Text("c", "CNRYc"));
        foreach (var (term, leader) in leaders.Split(' ').Index())
            run.Groups[0].Leaders[(ulong)term + 1] = leader;
        return run;
    }

    private static string? FindObjection(LoggedRun run) =>
        run.ToRecord().ApplyEntry(new RepeatedWritesExplanation { Times = 2 }).Outcome.Declined.SingleOrDefault();
}
