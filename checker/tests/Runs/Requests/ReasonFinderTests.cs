using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Tests.Runs.Requests;

/// <summary>n1 leads, and a write through n2 fails between 20 and 21 s.</summary>
internal sealed class ReasonFinderTests
{
    private const string Busy = "BUSY server overloaded", Conflict = "write conflict", Full = "no space left on device";

    private static readonly (string Name, string Script, string Detail)[] Situations =
    [
        ("fault", "kill n2 19 22", "kill"),
        ("elsewhere", "pause n3 19 22", "pause"),
        ("step", "step cutover 19 22", "cutover"),
        ("rival", "write:raw n1 20 20.05", "conflict with another write"),
        ("crowd", "read n1 20 20.1; read n1 20 20.1", "busy with other requests"),
        ("large", "write:big n1 19.5", "large request"),
        ("load", "load 0.3/0/0.7 0 30", "others took the CPU"),
        ("follower", "", "only the leader serves it"),
        ("end", "end - 20", "the run ended"),
        ("earlier", "kill n2 2 3", "connection from before a fault"),
    ];

    /// <summary>Each situation is tried alone, and then with all that are less preferred.</summary>
    [TestCase(Conflict, "rival fault")]
    [TestCase(Busy, "fault crowd step load")]
    [TestCase("TimedOut", "fault large step load end")]
    [TestCase("NOTLEADER", "fault follower load")]
    [TestCase("ClosedWhileIdle", "fault earlier load")]
    [TestCase("Lost", "fault load")]
    [TestCase("envelope cutover in progress", "step fault")]
    [TestCase("BadGateway: x", "fault step load")]
    [TestCase("ERR something new", "fault follower load step crowd large end")]
    [TestCase("NoSuchBucket: x", "")]
    [TestCase("WrongReply", "")]
    public void An_error_is_allowed_only_in_its_own_situations(string error, string preferred)
    {
        var allowed = preferred.Split(' ', StringSplitOptions.RemoveEmptyEntries);

        Assert.That(
            Situations.Select(one => one.Name).Where(name => Fail([name]).Reason != Reason.Unexplained),
            Is.EquivalentTo(allowed));
        Assert.That(
            allowed.Select((_, first) => Fail(allowed[first..]).Detail),
            Is.EqualTo(allowed.Select(name => Situations.Single(one => one.Name == name).Detail)));

        AccountEntry Fail(string[] names)
        {
            var isRaw = names.Contains("follower") || (error == Conflict && names.Contains("rival"));
            return Explain(
                $"write:{(isRaw ? "raw" : "k")} n2 20 21 {error}",
                string.Join("; ", Situations.Where(one => names.Contains(one.Name)).Select(one => one.Script)));
        }
    }

    [TestCase(Busy, "read n1 20 20.5", "nothing provoked it")]
    [TestCase(Busy, "read n1 20 20.5; read n1 20 20.05", "nothing provoked it")]
    [TestCase(Busy, $"read n1 20 20.5; read n1 20 20.5 {Busy}", "nothing provoked it")]
    [TestCase(Busy, "read n1 20 20.5; read n1 9 10 TimedOut", "busy with other requests")]
    [TestCase(Busy, "read n1 20 20.5; read n1 9 10 Lost", "nothing provoked it")]
    [TestCase(Busy, "read n1 19 20 TimedOut", "nothing provoked it")]
    [TestCase(Conflict, "read:k n1 20", "nothing provoked it")]
    [TestCase(Conflict, "write: n1 20", "conflict with another write")]
    [TestCase("TimedOut", "read:big n1 20", "nothing provoked it")]
    [TestCase("TimedOut", "end - 20; read n1 22", "the run ended")]
    [TestCase("TimedOut", "end - 20; read n1 23", "nothing provoked it")]
    [TestCase("TimedOut", "end - 20.5", "nothing provoked it")]
    [TestCase("TimedOut", "step cutover 5 19", "cutover")]
    [TestCase("TimedOut", "load 0/0.3/0 0 30", "the disk was slow")]
    [TestCase("TimedOut", "load 1/0/0 0 20", "possibly: the load was not measured")]
    [TestCase("TimedOut", "load 1/0/0 0 20.25; load 0/0/0 20.25 22", "nothing provoked it")]
    [TestCase("TimedOut", "load 1/0/0 19 20.5; load 0/0/0 20.5 99", "others took the CPU")]
    [TestCase("Lost", "kill n2 18 18.5; pause n2 20.5 22", "pause")]
    [TestCase("Lost", "kill n2 21 22", "kill")]
    [TestCase("PartitionCount > 1 requires every cluster peer to agree", "kill n3 19 22", "kill")]
    [TestCase("ClosedWhileIdle", "kill n2 30 31", "nothing provoked it")]
    [TestCase("ClosedWhileIdle", "pause n1 2 3", "connection from before a fault")]
    [TestCase($"pebble/table: {Full}", "disk-full n2 19 22", "disk-full")]
    [TestCase($"pebble/table: {Full}", "disk-full n1 19 22", "disk-full")]
    [TestCase($"pebble/table: {Full}", "disk-full n3 19 22", "not a lawful error")]
    [TestCase($"pebble/table: {Full}", "disk-full n3 19 22; LeaderElected n3 20", "disk-full")]
    [TestCase("cipher: invalid nonce", "disk-full n2 19 22", "not a lawful error")]
    [TestCase("ERR it broke", "exit n2 20 20 ERR it broke", "the node halted")]
    [TestCase("ERR it broke", "exit n3 19 19 ERR it broke", "nothing provoked it")]
    [TestCase("ERR it broke", "exit n3 21 21 another error", "nothing provoked it")]
    [TestCase("ERR new words", "write:k n1 20", "conflict with another write")]
    [TestCase("ERR new words", "write:k n1 20 20 ERR new words", "nothing provoked it")]
    [TestCase("ERR new words", "step cutover 5 20", "cutover")]
    [TestCase("RetryLater: new words", "kill n2 19 22", "kill")]
    [TestCase("encryption: new words for dek 3", "kill n2 19 22", "kill")]
    [TestCase("ERR new words", "load 1/0/0 0 30", "others took the CPU")]
    [TestCase("WrongReply", "damage n2 5", "damaged disk")]
    [TestCase("WrongReply", "damage n2 5; replace n3 6", "damaged disk")]
    [TestCase("WrongReply", "damage n2 5; replace n2 20", "a wrong reply")]
    [TestCase("WrongReply", "damage n3 5; heal - 30", "a wrong reply")]
    [TestCase("WrongReply", "damage n3 5; heal - 10; LeaderElected n3 30", "damaged disk")]
    [TestCase("WrongReply", "damage n1 5; SnapshotDue n3 8; replace n1 9", "damaged disk")]
    [TestCase("WrongReply", "damage n1 5; pause n3 6 8; replace n1 9", "damaged disk")]
    [TestCase("WrongReply", "damage n1 5; pause n3 6 9; replace n1 9", "a wrong reply")]
    public void A_reason_needs_all_of_its_conditions(string error, string situation, string detail) =>
        Assert.That(Explain($"write:k n2 20 21 {error}", situation).Detail, Is.EqualTo(detail));

    [TestCase("drain n2 20 21", ExpectedResult = "large request")]
    [TestCase("read:big n2 20 21", ExpectedResult = "large request")]
    [TestCase("drain n2 20 21 TimedOut", ExpectedResult = "nothing provoked it")]
    [TestCase("read n2 20 21", ExpectedResult = "nothing provoked it")]
    [TestCase("CompleteMultipartUpload n2 20 20 EntityTooSmall: x", ExpectedResult = "an answer")]
    [TestCase("DeleteMessage n2 20 20 ReceiptHandleIsInvalid: x", ExpectedResult = "an answer")]
    [TestCase("read n2 20 20 ERR unknown command x; read n1 1", ExpectedResult = "not a lawful error")]
    [TestCase("read n2 20 20 ERR unknown command x; read n1 1; upgrade n3 2 3", ExpectedResult = "an answer")]
    public string Some_failures_are_explained_by_the_request_alone(string request) => Explain(request, "").Detail;

    [TestCase(1023, ExpectedResult = "nothing provoked it")]
    [TestCase(1024, ExpectedResult = "an answer")]
    public string A_scan_is_truncated_only_after_many_writes(int writes) =>
        Explain("read:k n2 20 20 delta scan truncated", RunScript.Repeat("write:k n1 1", writes)).Detail;

    private static AccountEntry Explain(string request, string situation) =>
        RequestAccount.Of(RunScript.Parse($"{request}; LeaderFound n1 0; {situation}"), ClientRequest.Of)
            .Entries.Single(entry => entry.Attempt.Invocation.Process == 0);
}
