using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class OpenedStatesTests
{
    private const string Opened = "pair, bootstrap, enable-storage, rotate-storage, restart";

    [TestCase(NoRow, LifeOutcome.Runs, ExpectedResult = true)]
    [TestCase(NoRow, NoRow, ExpectedResult = false)]
    [TestCase(LifeOutcome.Runs, LifeOutcome.Runs, ExpectedResult = false)]
    [TestCase(LifeOutcome.Runs, NoRow, ExpectedResult = false)]
    public bool Only_a_state_that_the_candidate_alone_reaches_is_attacked(string old, string now)
    {
        var states = new OpenedStates();

        states.Add(new(Life.Parse(Opened), End(old), End(now)));

        var attacks = states.ListLives().ConvertAll(life => $"{life}"[(Opened.Length + 2)..]);
        string[] some = ["old sidecar @3", "delete sidecar", "delete store", "restart"];
        Assert.That(attacks, Is.Empty.Or.SupersetOf(some));
        Assert.That(states.ListLives(), Is.Empty);
        return attacks is not [];

        static LifeOutcome End(string status) => new LifeOutcome().Add(LifeOutcome.Status, status);
    }

    [TestCase(false, false, ExpectedResult = false)]
    [TestCase(false, true, ExpectedResult = false)]
    [TestCase(true, false, ExpectedResult = true)]
    [TestCase(true, true, ExpectedResult = true)]
    public async Task<bool> A_fix_fails_for_the_harm_in_the_state_that_it_opens(bool isHarmful, bool isRecorded)
    {
        var old = When(IsOpened, LifeOutcome.Status, NoRow);
        var now = When(
            life => isHarmful && IsOpened(life) && life.Has("old sidecar"),
            LifeOutcome.Violations,
            LifeViolations.StorageNonce);

        var report = await CompareAsync(old, now, listed: "U-06", isRecorded: isRecorded);

        Assert.That(report.Verdict == Verdict.Invalid, Is.EqualTo(isHarmful), report.FormatHeadline());
        return report.FindBroken()?.Violation == LifeViolations.StorageNonce;

        static bool IsOpened(Life life) => $"{life}".StartsWith(Opened, StringComparison.Ordinal);
    }
}
