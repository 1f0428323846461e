using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Cli.Tests.Series;

internal sealed class PairedRequestsTests
{
    private const int Never = int.MaxValue;

    /// <summary>Each build gives the wrong answer in every so many rounds.</summary>
    [TestCase(1, 1, CauseStatus.Shared)]
    [TestCase(1, Never, CauseStatus.New)]
    [TestCase(20, Never, CauseStatus.New)]
    [TestCase(20, 70, CauseStatus.Shared)]
    [TestCase(300, Never, null)]
    [TestCase(Never, 1, null)]
    public async Task A_file_blames_the_new_build_only_if_chance_cannot_explain_its_failures(
        int ours, int theirs, CauseStatus? status) => Assert.That(
        (await PairedRequests.DecideAsync("file", FailEvery(ours), FailEvery(theirs), () => true))?.Status,
        Is.EqualTo(status));

    [Test]
    public async Task A_build_that_cannot_answer_the_file_is_not_taken_for_correct() => Assert.That(
        await PairedRequests.DecideAsync("file", FailEvery(1), () => Task.FromResult(Verdict.Unknown), () => true),
        Is.Null);

    private static Func<Task<Verdict>> FailEvery(int rounds)
    {
        var sent = 0;
        return () => Task.FromResult(++sent % rounds == 0 ? Verdict.Invalid : Verdict.Valid);
    }
}
