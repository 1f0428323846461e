using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Labels for the ways in which a request can be executed incorrectly. Known-issue files depend on the exact text.
/// </summary>
internal static class StepEffects
{
    public const string WrongReply = "the reply is wrong";
    public const string NotFound = "nothing is found";
    public const string NothingStored = "nothing is stored";
    public const string OldRows = "old rows stay";
    public const string WrongLength = "the stored length is wrong";
    public const string WrongTtl = "the stored TTL is wrong";
    public const string WrongValue = "the stored value is wrong";
    public const string Invented = WrongStepsExplanation.Invented;
    public const string Stale = "a request saw an outdated value";
    public const string Unrequested = "a change was stored that no request accounts for";

    public static string Of(RaceReason? reason) => reason switch
    {
        RaceReason.LateCommit => "a commit landed below a snapshot that was in use",
        RaceReason.ScriptRead => "a script committed although a key that it read had changed",
        RaceReason.OtherGroup => "a transaction missed a change of a key that it read in another Raft group",
        RaceReason.LongerName => "a longer name hid the conflict of two writes",
        RaceReason.NoFence => "two writes of one key shared no row, and so did not conflict",
        RaceReason.AbsentKey => "a transaction committed although a key that it found absent had been created",
        RaceReason.UnlockedRead => "a transaction committed although another was about to change a row that it read",
        _ => "a request committed although it had missed a concurrent write",
    };

    public static string Of(DropReason reason) => reason switch
    {
        DropReason.PrepareSkipped => "a transaction lost rows because its PREPARE was taken for a repeat",
        DropReason.LockAborted => "a transaction lost rows because its locks were aborted",
        DropReason.SameTimestamp => "a write was taken for a repeat of another with its timestamp",
        DropReason.LockHidden => "a transaction lost rows because a longer name hid their locks",
        _ => "two transactions had one identity, so their rows were mixed",
    };
}
