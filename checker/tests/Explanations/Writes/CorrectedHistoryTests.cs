using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>Which operations and canaries the log corrects, and which it leaves alone.</summary>
internal sealed class CorrectedHistoryTests
{
    private const string Queue = "cQ\0\0\0\0\0\0\0\u0001", Visible = $"!sqs|msg|vis|{Queue}1";
    private const string Deleted = $"!sqs|msg|data|{Queue}aWQ", Message = Deleted + "={\"body\":\"Q05SWWE=\"}";

    private static readonly Dictionary<string, Func<LoggedRun, LoggedRun>> Runs = new(StringComparer.Ordinal)
    {
        ["object overwritten"] = run => Put(run.Race([Head("a", "CNRYa")], [Head("a", "CNRYb")])),
        ["object kept"] = run => Put(run.Race([Head("a", "CNRYa")], [Head("a", "CNRYa CNRYb")])),
        ["object without a canary"] = run => Put(run.Race([Head("a", "1")], [Head("a", "CNRYb")])),
        ["objects half undone"] = run => Put(run.Entry(1, 2, Head("a", "CNRYc")).Calls("request j [[Put CNRYc x]]")
            .Race([Head("a", "CNRYa"), Head("b", "1")], [Head("a", "CNRYc CNRYb")])),
        ["objects wholly undone"] = run => Put(run.Entry(1, 2, Head("a", "CNRYc")).Calls("request j [[Put CNRYc x]]")
            .Race([Head("a", "CNRYa")], [Head("a", "CNRYc CNRYb")])),
        ["object skipped"] = run => Put(run.Entry(1, 2, Head("a", "CNRYa")).Entry(1, 2, Head("a", "CNRYb"))),
        ["objects torn"] = run => Put(Tear(run, [Head("a", "CNRYa")], Head("b", "CNRYb"))),
        ["object not torn"] = run => Put(Tear(run, ["!s3|blob|x=1"], Head("b", "CNRYb"))),
        ["message deleted and received"] = run => Send(run).Race([Visible, Deleted], [Visible, Message + "2"])
            .Calls("receive q CNRYa").Calls("delete q CNRYb").Calls("delete q CNRYa", "receive q CNRYa"),
        ["receipt overwritten"] = run => Receive(Send(run)).Calls("delete q CNRYa").Calls("delete q CNRYa"),
        ["receipt used"] = run => Receive(Send(run)).Entry(53, 54, Deleted).Calls("delete q CNRYa"),
        ["message received in turn"] = run => Send(run).Race([Visible, Message + "1"], [Visible + "2", Message + "2"])
            .Calls("receive q CNRYa", "receive q CNRYa"),
        ["message in a model"] = run => Receive(Send(run)).Calls("request q [[Get x x]]"),
        ["push uncounted"] = run => Tear(run, [Item("l", 0, "CNRYa"), Item("m", 0, "CNRYb")], Push("l", 0, "CNRYa")[1])
            .Calls("txn - [[append l CNRYa] [append m CNRYb] [r l [CNRYa]]]").Calls("txn - [[r l [CNRYa]]]"),
        ["member dropped"] = run => Tear(run, [Text("k", "1")], Member("s", "1")).Calls("add s 2", "add s 1"),
        ["member retried"] = run =>
            Tear(run, [Text("k", "1")], Member("s", "1")).Entry(5, 6, Member("s", "1")).Calls("add s 1"),
        ["credit dropped"] = run => Tear(run, [Text("b0", "95 CNRYa")], Text("b1", "105 CNRYb"))
            .Calls("transfer b [b0 b1 5 CNRYa CNRYb]", "read b [[b0 95] [b1 100]]", "read b [[b0 100] [b1 100]]")
            .Calls("read b [[b0 100] [b1 100]]", "read b [[b0 90] [b1 100]]"),
        ["increment retried"] = run =>
            run.Entry(1, 2, Text("c", "1")).Entry(2, 3, Text("c", "1")).Retries(2).Calls("incr c 1", "incr c 1"),
        ["expiring write repeated"] = run => Repeat(run).Entry(3, 4, Text("f", "CNRYb")).Calls("write e [CNRYa 9]")
            .Calls("read e CNRYa", "read e nil").Calls("write f CNRYb").Calls("read e CNRYa"),
        ["write repeated too often"] = run => Repeat(run).Entry(3, 4, Text("e", "CNRYa")).Calls("write e CNRYa"),
        ["write repeated in part"] = run => Repeat(run).Calls("txn - [[w e CNRYa] [w f CNRYb]]"),
        ["write repeated elsewhere"] = run =>
            run.Entry(1, 2, Text("e", "CNRYa")).Entry(2, 3, Text("f", "CNRYa")).Calls("write e CNRYa"),
        ["debit dropped"] = run => Tear(run, [Text("b1", "105 CNRYb")], Text("b0", "95 CNRYa"))
            .Calls("transfer b [b0 b1 5 CNRYa CNRYb]").Calls("read b [[b0 100] [b1 105]]"),
        ["debit of an open transfer dropped"] = run => Tear(run, [Text("b1", "105 CNRYb")], Text("b0", "95 CNRYa"))
            .Fails("transfer b [b0 b1 5 CNRYa CNRYb]", "no answer: timeout").Calls("read b [[b0 100] [b1 100]]"),
        ["object rewritten unchanged"] = run => Put(run.Entry(1, 2, Head("a", "1"))
            .Race([Head("a", "1")], [Head("a", "CNRYb")])),
        ["objects overwritten in part"] = run =>
            Put(run.Race([Head("a", "CNRYa"), Head("b", "1")], [Head("a", "CNRYb")])),
        ["item deleted in a race"] = run => run.Race([Item("l", 0, "CNRYa")], [Item("l", 0)]).Calls("enqueue l CNRYa"),
        ["string overwritten"] = run =>
            run.Race([Text("e", "CNRYa")], [Text("e", "CNRYb")]).Calls("write e CNRYa", "write e CNRYb"),
        ["retry found a rival"] = run => run.Entry(1, 2, Text("c", "1")).Entry(1, 2, Text("c", "1"))
            .Entry(2, 3, Text("c", "2")).Entry(3, 4, Text("c", "1")).Retries(2).Calls("incr c 1", "incr c 1"),
        ["one of two values repeated more"] = run => run.Entry(1, 2, Text("e", "CNRYa"), Text("f", "CNRYb"))
            .Entry(2, 3, Text("e", "CNRYa"), Text("f", "CNRYb")).Entry(3, 4, Text("f", "CNRYb"))
            .Calls("txn - [[w e CNRYa] [w f CNRYb]]"),
        ["copy overwritten"] = run =>
            run.Entry(1, 2, Item("l", 0, "CNRYa")).Race([Item("l", 1, "CNRYa")], [Item("l", 1, "CNRYb")])
            .Calls("txn - [[append l CNRYa]]", "txn - [[append l CNRYb]]"),
    };

    private static IEnumerable<string> Names => Runs.Keys;

    [TestCaseSource(nameof(Names))]
    public void A_correction_changes_only_what_the_log_proves(string name)
    {
        var context = Runs[name](new LoggedRun()).CreateContext(new LostUpdatesExplanation());
        context.Apply(new RepeatedWritesExplanation { Times = 2 });
        context.Apply(new DroppedWritesExplanation { Because = [.. Enum.GetValues<DropReason>()] });
        context.Apply(new LostUpdatesExplanation());
        var acknowledged =
            context.Run with { Canaries = [.. context.Run.Canaries.Select(one => one with { Acked = true })] };
        var corrected = context.History.ApplyTo(acknowledged);
        var open = corrected.Canaries.Where(one => !one.Acked).Select(one => one.Operation);
        string[] lines =
        [
            .. Attempt.Pair(corrected.History, ClientRequest.Of).Select(one =>
                $"{one.Invocation.Index}-{one.Completion.Index} "
                + $"{one.Completion.Type} {one.Command} {one.Completion.Value}"),
            $"unacknowledged [{string.Join(' ', open)}]",
            $"edited [{string.Join(' ', context.History.FindEditedKeys(context.Evidence.Attempts))}]",
            $"{context.Outcome.Triggers} triggers, sign: {context.HasDiskEvidence}, "
                + $"[{string.Join(", ", context.Outcome.Excused)}]",
            .. context.Outcome.Declined,
        ];

        VerifiedText.IsPart("rules", name, string.Join('\n', lines));
    }

    private static string Head(string name, string value) =>
        $"!s3|obj|head|bucket\0\u0001--------j/{name}\0\u0001={value}";

    private static LoggedRun Put(LoggedRun run) => run.Calls("read j [[Get first x]]")
        .Calls("request j [[Put CNRYa x]]", "request j [[Put CNRYb x]]", "read j [[Get beside x]]")
        .Calls("read j [[Get last x]]");

    private static LoggedRun Send(LoggedRun run) => run.Entry(1, 2, Message, Visible + "=id").Calls("send q [g CNRYa]");

    private static LoggedRun Receive(LoggedRun run) =>
        run.Race([Visible, Message + "1"], [Visible, Message + "2"]).Calls("receive q CNRYa", "receive q CNRYa");

    private static LoggedRun Repeat(LoggedRun run) =>
        run.Entry(1, 2, Text("e", "CNRYa")).Entry(2, 3, Text("e", "CNRYa"));

    /// <summary>A transaction commits after the lock of one of its rows was aborted.</summary>
    private static LoggedRun Tear(LoggedRun run, string[] kept, string dropped)
    {
        run.Entry(1, 1, [.. kept, dropped]).As(RequestPhase.Prepare).Entry(1, 2, dropped).As(RequestPhase.Abort);
        run.Log[^1].Primary = run.Log[^2].Primary;
        return run.Entry(1, 3, kept).As(RequestPhase.Commit);
    }
}
