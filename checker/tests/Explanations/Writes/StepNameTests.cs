using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class StepNameTests
{
    /// <summary>Users' lists match these names, so they are a stored format.</summary>
    [Test]
    public void Failure_modes_keep_their_released_names() => Assert.That(
        Enum.GetValues<RaceReason>().Cast<RaceReason?>().Append(null).Select(StepEffects.Of)
            .Concat(Enum.GetValues<DropReason>().Select(StepEffects.Of)),
        Is.EqualTo([
            "a commit landed below a snapshot that was in use",
            "a script committed although a key that it read had changed",
            "a transaction missed a change of a key that it read in another Raft group",
            "a longer name hid the conflict of two writes",
            "two writes of one key shared no row, and so did not conflict",
            "a transaction committed although a key that it found absent had been created",
            "a transaction committed although another was about to change a row that it read",
            "a request committed although it had missed a concurrent write",
            "a transaction lost rows because its PREPARE was taken for a repeat",
            "a transaction lost rows because its locks were aborted",
            "a write was taken for a repeat of another with its timestamp",
            "a transaction lost rows because a longer name hid their locks",
            "two transactions had one identity, so their rows were mixed",
        ]));
}
