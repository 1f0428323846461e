using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Steps;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class LoggedCommitTests
{
    [TestCase("Prepare a=1 b=1, Abort a b, Prepare a=2 b=2, Commit a b", ExpectedResult = false)]
    [TestCase("Prepare a=1 b=1, Abort a, Abort b, Prepare a=2 b=2, Commit a b", ExpectedResult = false)]
    [TestCase("Prepare a=1 b=1, Prepare a=1 b=1, Commit a b", ExpectedResult = false)]
    [TestCase("Prepare a=1 b=1, Prepare a=2, Commit a b", ExpectedResult = true)]
    [TestCase("Prepare a=1 b=1, Abort b, Prepare a=2, Commit a b", ExpectedResult = true)]
    [TestCase("Prepare a=1 b=1, Abort b, Commit a b, Prepare a=2", ExpectedResult = true)]
    [TestCase("Prepare a=1 b=1, Abort a b, Commit a b, Prepare a=2", ExpectedResult = true)]
    public bool Another_prepare_is_a_rival_unless_the_first_was_undone(string entries)
    {
        var run = new LoggedRun();
        foreach (var words in entries.Split(", ").Select(entry => entry.Split(' ')))
        {
            var phase = Enum.Parse<RequestPhase>(words[0]);
            run.Entry(1, phase == RequestPhase.Prepare ? 1UL : 2, words[1..]).As(phase).Log[^1].Primary = "elsewhere";
        }

        return CommitIndex.Of(run.ToRecord().ToEvidence()).All.Single().IsMixed;
    }
}
