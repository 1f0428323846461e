using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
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
    [TestCase(1, 10, CauseStatus.MoreFrequent)]
    [TestCase(300, Never, null)]
    [TestCase(Never, 1, null)]
    public async Task A_file_blames_the_new_build_only_if_chance_cannot_explain_its_failures(
        int ours, int theirs, CauseStatus? status) => Assert.That(
        (await PairedRequests.DecideAsync("file", FailEvery(ours), FailEvery(theirs), () => true))?.Status,
        Is.EqualTo(status));

    [Test]
    public async Task A_build_that_cannot_answer_the_file_is_not_taken_for_correct() => Assert.That(
        await PairedRequests.DecideAsync("file", FailEvery(1), () => Task.FromResult<ReproResult?>(null), () => true),
        Is.Null);

    [Test]
    public async Task Another_wrong_reply_of_the_earlier_build_is_another_bug() => Assert.That(
        (await PairedRequests.DecideAsync("file", FailEvery(1, "0"), FailEvery(1, "2"), () => true))?.Status,
        Is.EqualTo(CauseStatus.New));

    private static Func<Task<ReproResult?>> FailEvery(int rounds, string reply = "wrong")
    {
        var sent = 0;
        return () => Task.FromResult<ReproResult?>(
            ++sent % rounds == 0 ? new(Verdict.Invalid, "") { WrongReply = reply } : new(Verdict.Valid, ""));
    }
}
