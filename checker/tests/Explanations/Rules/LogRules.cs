using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations.Writes;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>
/// The rules whose proof is the Raft log, confirmed by a store. A cut is a few keys of a run of the real elastickv; its
/// entries on other rows stand for the commits that were its snapshots.
/// </summary>
internal static class LogRules
{
    private static readonly IssueExplanation Lost = new LostUpdatesExplanation(), Late = Missed(RaceReason.LateCommit);
    private static readonly IssueExplanation Repeated = new RepeatedWritesExplanation { Times = 4 };
    private static readonly IssueExplanation Same = Dropped(DropReason.SameTimestamp), Buried = Sends("SETEX on *");

    private static readonly FindingsExplanation Differences = new()
    {
        Signature =
        [
            "redis-incompatible: a script gets WRONGTYPE only once",
            "redis-incompatible: a deletion in MULTI leaves a sorted set",
        ],
    };

    public static Rule[] All =>
    [
        Cut("torn-read", "redis", Late),
        Cut("two-types", "redis", Late),
        Cut("rename", "redis", Late),
        Cut("late-groups", "redis", Late),
        Cut("crossed-items", "dynamodb", Late),
        Cut("create-queue", "sqs", Late),
        Cut("pop", "queue", Late),
        Cut("empty-pop", "queue", Late),
        Cut("sorted-pop", "queue", Late),
        Cut("score", "sorted-set", Late),
        Cut("script", "redis", Missed(RaceReason.ScriptRead)),
        Cut("script", "redis", new UncheckedReadsExplanation()) with { Name = "unchecked-reads" },
        Cut("other-group", "redis", Missed(RaceReason.OtherGroup)),
        Cut("longer-name", "redis", Missed(RaceReason.LongerName)),
        Cut("setnx", "redis", Missed(RaceReason.NoFence)),
        Cut("del", "redis", Missed(RaceReason.NoFence), Buried),
        Cut("absent", "redis", Missed(RaceReason.AbsentKey)),
        Cut("unlocked-read", "redis", Missed(RaceReason.UnlockedRead), Dropped(DropReason.LockHidden)),
        Cut("append", "list-append", Lost),
        Cut("late-appends", "list-append", Lost),
        Cut("balance", "bank-balances", Lost),
        Cut("deduplication", "sqs", Lost),
        Cut("debit", "bank-balances", Dropped(DropReason.PrepareSkipped)),
        Cut("register", "register", Dropped(DropReason.PrepareSkipped)),
        Cut("prepare-skipped", "redis", Dropped(DropReason.PrepareSkipped)),
        Cut("unchecked-prepare", "redis", Dropped(DropReason.PrepareSkipped), Dropped(DropReason.LockHidden)),
        Cut("member", "set", Dropped(DropReason.LockAborted)),
        Cut("lock-aborted", "redis", Dropped(DropReason.LockAborted)),
        Cut("lock-hidden", "redis", Dropped(DropReason.LockHidden)),
        Cut("one-identity", "redis", Dropped(DropReason.SharedIdentity)),
        Cut("mixed-items", "list-append", Dropped(DropReason.SharedIdentity)),
        Cut("forward", "register", Repeated),
        Cut("setex", "redis", Buried),
        Cut("emptied-set", "redis", Sends("* in MULTI on an emptied *"), Buried),
        Cut("expired-set", "redis", Sends("XADD on an expired set")),
        Cut("expired-scores", "redis", Sends("ZINCRBY in MULTI on an expired sorted set")),
        Cut("deleted-hash", "redis", Sends("H*SET after DEL in MULTI on a hash")),
        new("table", Sends("CreateTable whose write failed"), proof => LoggedRun.Read("table")
                .During(new RunSketch().Fault(proof ? 73 : 80, 91, "rotate-on-startup", "n1")).ToRecord(),
            LoggedRun.CreateChecker("dynamodb")),
        Cut("locked", "redis", new WrongStepsExplanation { Steps = ["RENAME* that is locked: nothing is found"] })
            with { AlsoFits = RaceReason.LateCommit },

        // The same mechanisms in the workloads of which no cut has them.
        Row("lost-increment", "counter", Lost, run => run
            .Race([Text("c", "1")], [Text("c", "1")]).Calls("incr c 1", "incr c 1").Calls("read c 1")),
        Row("write-skew", "list-append", Lost, run => run.Race(Push("l", 0, "CNRYa"), Push("m", 0, "CNRYb"))
            .Calls("txn - [[append l CNRYa] [r m []]]", "txn - [[append m CNRYb] [r l []]]")
            .Calls("txn - [[r l [CNRYa]] [r m [CNRYb]]]")),
        Row("half-seen", "list-append", Lost, run => run.Entry(1, 2, Push("l", 0, "CNRYc"))
            .Race([.. Push("l", 1, "CNRYa"), .. Push("m", 0, "CNRYb")], ["other="]).Calls("txn - [[append l CNRYc]]")
            .Calls("txn - [[append l CNRYa] [append m CNRYb]]", "txn - [[r l [CNRYc]] [r m [CNRYb]]]")
            .Calls("txn - [[r l [CNRYc CNRYa]]]")),
        Row("hole", "queue", Lost, run => run.Race(Push("q", 0, "CNRYa"), Push("q", 0, "CNRYb"))
            .Entry(53, 54, Push("q", 2, "CNRYc")).Entry(54, 55, Pop("q", 0, "x")).Entry(55, 56, Pop("q", 1, "y")[1..])
            .Calls("enqueue q CNRYa", "enqueue q CNRYb").Calls("enqueue q CNRYc")
            .Calls("dequeue q CNRYb").Calls("dequeue q nil").Calls("drain q [CNRYc]")),
        Row("two-pops", "queue", Lost, run => run.Entry(1, 2, Push("q", 0, "CNRYa")).Entry(2, 3, Push("q", 1, "CNRYb"))
            .Entry(3, 4, Push("q", 2, "CNRYc")).Race(Pop("q", 0, "x"), Pop("q", 0, "y"))
            .Calls("enqueue q CNRYa").Calls("enqueue q CNRYb").Calls("enqueue q CNRYc")
            .Calls("dequeue q CNRYa", "dequeue q CNRYa").Calls("drain q [CNRYc]")),
        Row("hidden-increment", "counter", Missed(RaceReason.LongerName), run => run
            .Entry(1, 2, Text("c10", "1")).Entry(2, 3, Text("c1", "1")).Entry(2, 4, Text("c1", "1"))
            .Calls("incr c1 1", "incr c1 1").Calls("read c1 1")),
        Row("hidden-skew", "rw-register", Missed(RaceReason.LongerName), run => run
            .Entry(1, 2, Field("h", "f10", "0"), Field("h", "g10", "0"))
            .Entry(2, 3, Field("h", "f1", "CNRYa")).Entry(2, 4, Field("h", "g1", "CNRYb")).Reads(Field("h", "f1", null))
            .Calls("txn - [[r g1 nil] [w f1 CNRYa]]", "txn - [[r f1 nil] [w g1 CNRYb]]")
            .Calls("txn - [[r f1 CNRYa] [r g1 CNRYb]]")),
        Row("skipped-increment", "counter", Same, run => run
            .Entry(1, 2, Text("c", "1")).Entry(1, 2, Text("c", "1")).Calls("incr c 1", "incr c 1").Calls("read c 1")),
        Row("skipped-pop", "queue", Same, run => run.Entry(1, 2, Push("q", 0, "CNRYa"))
            .Entry(2, 3, Pop("q", 0, "x")).Entry(2, 3, Pop("q", 0, "x"))
            .Calls("enqueue q CNRYa").Calls("dequeue q CNRYa", "dequeue q CNRYa")),
        Row("skipped-set", "redis", Same, run => run.Entry(1, 2, Text("y.a", "CNRYa")).Entry(1, 2, Text("y.a", "CNRYb"))
            .Calls("command y [[SETNX y.a CNRYa 1]]", "command y [[SETNX y.a CNRYb 1]]")
            .Calls("read y [[GET y.a CNRYa]]")),
        Row("retry-taken-for-done", "list-append", Same, run => run
            .Entry(1, 2, Item("l", 0, "CNRYa")).Entry(2, 3, Item("l", 0, "CNRYb")).Retries(2)
            .Calls("txn - [[append l CNRYa]]", "txn - [[append l CNRYb]]").Calls("txn - [[r l [CNRYa]]]")),
        Row("repeated-push", "list-append", Repeated, run => run
            .Entry(1, 2, Item("l", 0, "CNRYa")).Entry(2, 3, Item("l", 1, "CNRYb")).Entry(3, 4, Item("l", 2, "CNRYa"))
            .Calls("txn - [[append l CNRYa] [r l [CNRYa]]]", "txn - [[append l CNRYb]]")
            .Calls("txn - [[r l [CNRYa CNRYb CNRYa]]]")),
        Row("repeated-field", "rw-register", Repeated, run => run
            .Entry(1, 2, Field("h", "f", "CNRYa")).Entry(2, 3, Field("h", "f", "CNRYb"))
            .Entry(3, 4, Field("h", "f", "CNRYa")).Entry(4, 5, Field("h", "g", "CNRYc"))
            .Calls("txn - [[w f CNRYa]]").Calls("txn - [[r f CNRYa]]").Calls("txn - [[r f CNRYa] [w f CNRYb]]")
            .Calls("txn - [[r f CNRYa]]").Calls("txn - [[w g CNRYc]]").Calls("txn - [[r f CNRYa] [r g CNRYc]]")),
        Row("repeated-member", "set", Repeated, run => run
            .Entry(1, 2, Member("s", "1")).Entry(2, 3, Member("s", "1", null)).Entry(3, 4, Member("s", "1"))
            .Calls("add s 1").Calls("remove s 1").Calls("add s 2").Calls("read s [1 2]")),
    ];

    private static MissedWritesExplanation Missed(RaceReason reason) => new() { Because = reason };

    private static DroppedWritesExplanation Dropped(DropReason reason) => new() { Because = [reason] };

    private static WrongStepsExplanation Sends(string request) => new() { Requests = [request] };

    private static Rule Cut(string name, string model, IssueExplanation entry, params IssueExplanation[] beside) =>
        Row(name, model, entry, _ => LoggedRun.Read(name)) with { Beside = [Differences, .. beside] };

    private static Rule Row(string name, string model, IssueExplanation entry, Func<LoggedRun, LoggedRun> fill) =>
        new(name, entry, hasProof => (hasProof ? fill(new()) : fill(new()).WithoutStores()).ToRecord(),
            LoggedRun.CreateChecker(model))
        {
            Logged = () => fill(new()),
        };
}
