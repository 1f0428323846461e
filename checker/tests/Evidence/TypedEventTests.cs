using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class TypedEventTests
{
    private static IEnumerable<TestCaseData> Released =>
    [
        new("node-start", "restart", "ready", new NodeStarted(StartResult.Ready)),
        new("node-start", "restart", "silent", new NodeStarted(StartResult.Silent)),
        new("node-start", "restart", "refused: exit 1: a: b", new NodeStarted(StartResult.Refused) { ExitCode = 1, Message = "a: b" }),
        new("node-exit", "unrequested", "exit 137: bye", new NodeExited(137, "bye")),
        new("node-exit", "unrequested", "halted, alive with closed ports: halting", new NodeExited(null, "halting")),
        new("forbidden-call", "call", "accepted", new AdminReplied(AdminResult.Accepted)),
        new("forbidden-call", "call", "silent: timeout", new AdminReplied(AdminResult.Silent) { Message = "timeout" }),
        new(
            "forbidden-call",
            "call",
            "refused: Unimplemented: a: b",
            new AdminReplied(AdminResult.Refused) { Status = "Unimplemented", Message = "a: b" }),
        new("rollout-attempt", "bootstrap", "ok", new RolloutAttempted(null, null)),
        new("rollout-attempt", "bootstrap", "Unavailable: down", new RolloutAttempted("Unavailable", "down")),
        new("rollout-end", "bootstrap", "not done after 28 attempts", new RolloutEnded(RolloutResult.NotDone) { Attempts = 28 }),
        new("rollout-end", "rewrap", "unavailable: the node has no such call", new RolloutEnded(RolloutResult.Unsupported)),
        new(
            "rollout-end",
            "bootstrap",
            "done: storage key 1, raft key 2",
            new RolloutEnded(RolloutResult.Done) { StorageKey = 1, RaftKey = 2, Note = "storage key 1, raft key 2" }),
        new("rollout-end", "rotate-raft", "done: key 4", new RolloutEnded(RolloutResult.Done) { RaftKey = 4, Note = "key 4" }),
        new("fault-begin", "kill", "f1", new FaultBegan("f1")),
        new("fault-end", "kill", "f1", new FaultEnded("f1", null)),
        new("fault-end", "kill", "f1: back", new FaultEnded("f1", "back")),
        new("note", "fault-dropped", "f1 kill: too late", new FaultSkipped("f1", "kill", "too late")),
        new("note", "workload-skipped", "s3: no port", new WorkloadSkipped("s3", "no port")),
        new("note", "snapshot-installed", "up to 9, over a log that ended with 2", new SnapshotInstalled(9, 2)),
        new(
            "note",
            "sidecar-lost",
            "n1: 1=3; applied 365",
            new SidecarObserved("n1", ImmutableSortedDictionary<uint, ushort>.Empty.Add(1, 3), 365)),
    ];

    [TestCaseSource(nameof(Released))]
    public void A_version_1_line_is_upgraded_and_keeps_its_detail_when_written_again(
        string kind,
        string name,
        string detail,
        EventData expected)
    {
        var upgraded = Read($$"""{"time":1,"kind":"{{kind}}","name":"{{name}}","nodes":[],"detail":"{{detail}}"}""");

        Assert.That(Write(upgraded), Is.EqualTo(Write(RunEvent.Of(1, kind, name, [], expected))));
    }

    [TestCaseSource(nameof(Released))]
    public void The_fields_of_a_version_2_line_do_not_depend_on_its_detail(string kind, string name, string detail, EventData data)
    {
        var read = Read(Write(RunEvent.Of(1, kind, name, [], data) with { Detail = "reworded" }));

        Assert.That(Write(read with { Detail = detail }), Is.EqualTo(Write(RunEvent.Of(1, kind, name, [], data))));
    }

    [Test]
    public void An_exit_is_stored_with_its_code_signal_and_output()
    {
        var exit = new NodeExited(137, "m") { Output = ["a"], SecondsAgo = 7 };
        var line = Write(RunEvent.Of(1, RunEventKind.NodeExit, ExitReason.Itself, ["n1"], exit));

        Assert.That(line, Does.Contain("""
            "version":2,"type":"node-exited","data":{"exit-code":137,"message":"m","signal":9,"output":["a"],"seconds-ago":7}
            """));
    }

    [TestCase("""{"time":1,"kind":"note","name":"n","version":3}""", "version 3")]
    [TestCase("""{"time":1,"kind":"note","name":"n","type":"node-exited","data":{"exit-code":"one"}}""", "exit-code")]
    public void A_line_that_cannot_be_understood_is_refused(string line, string reason) =>
        Assert.That(() => Read(line), Throws.TypeOf<MalformedInputException>().With.Message.Contains(reason));

    [TestCase("driver docker: --image a:1, Docker Engine 20", "docker", true)]
    [TestCase("driver docker: Docker Engine 20", "docker", false)]
    [TestCase("driver process: --node-binary names a program", "process", true)]
    [TestCase("driver process: as asked for", "process", false)]
    public void The_subject_of_a_version_1_run_is_recovered(string note, string driver, bool isNamed)
    {
        RunEvent[] timeline = [new(0, "note", "driver", [], note), new(0, "note", "node", [], "x"), new(0, "note", "commit", [], "abc")];

        Assert.That(RunSubject.In(timeline), Is.EqualTo(new RunSubject(driver, "x") { IsNamed = isNamed, Commit = "abc" }));
    }

    private static RunEvent Read(string line) =>
        TimelineReader.Read(new MemoryStream(Encoding.UTF8.GetBytes($"{line}\n")), "timeline").Single();

    private static string Write(RunEvent happened)
    {
        var stream = new MemoryStream();
        using (var writer = new TimelineWriter(stream))
            writer.Append(happened);
        return Encoding.UTF8.GetString(stream.ToArray()).TrimEnd();
    }
}
