using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>
/// The workloads in which no recorded run shows these bugs, with upstream's rows. In each test the first case is what
/// the bug leaves, and the others have more damage.
/// </summary>
internal sealed class WriteCorrectionsTests
{
    private const string Queue = "cQ\0\0\0\0\0\0\0\u0001";

    private static readonly LostUpdatesExplanation Lost = new();
    private static readonly RepeatedWritesExplanation Repeated = new() { Times = 2 };

    [TestCase("1", ExpectedResult = true)]
    [TestCase("nil", ExpectedResult = false)]
    [TestCase("2", ExpectedResult = false)]
    public bool Two_racing_increments_that_return_one_sum_are_explained_as_a_lost_update(string read) => IsExplained("counter", Lost, new LoggedRun()
        .Race([Text("c", "1")], [Text("c", "1")])
        .Calls("incr c 1", "incr c 1").Calls($"read c {read}"));

    [TestCase(52UL, 52UL, true, ExpectedResult = true)]
    [TestCase(52UL, 52UL, false, ExpectedResult = false, Description = "acknowledged before the second began")]
    [TestCase(52UL, 53UL, true, ExpectedResult = false, Description = "the snapshot is no commit")]
    [TestCase(50UL, 51UL, true, ExpectedResult = false, Description = "applied in order")]
    [TestCase(50UL, 50UL, true, ExpectedResult = false, Description = "a conflict was ignored")]
    public bool An_overwritten_item_needs_the_whole_race(ulong third, ulong snapshot, bool isConcurrent)
    {
        string[] appends = ["txn - [[append d CNRYa]]", "txn - [[append d CNRYb]]"];
        var run = new LoggedRun().Entry(40, third, "!other=")
            .Entry(40, 51, "!ddb|item|t|1|d\0=CNRYa").Entry(snapshot, 60, "!ddb|item|t|1|d\0=CNRYb");
        run = isConcurrent ? run.Calls(appends) : run.Calls(appends[0]).Calls(appends[1]);
        return IsExplained("list-append", Lost, run.Calls("txn - [[r d [CNRYb]]]"));
    }

    [TestCase("[CNRYb]", ExpectedResult = true)]
    [TestCase("[CNRYa]", ExpectedResult = false)]
    public bool An_overwritten_element_is_visible_only_during_the_race(string read) =>
        IsExplained("list-append", Lost, new LoggedRun()
        .Race([Item("l", 0, "CNRYa")], [Item("l", 0, "CNRYb")])
        .Calls("txn - [[append l CNRYa]]", "txn - [[r l [CNRYa]]]", "txn - [[append l CNRYb]]")
        .Calls($"txn - [[r l {read}]]"));

    [TestCase("[CNRYa]", ExpectedResult = true)]
    [TestCase("[]", ExpectedResult = false)]
    public bool Write_skew_of_racing_appends_is_explained_but_further_loss_is_not(string read) => IsExplained("list-append", Lost, new LoggedRun()
        .Race([Item("l", 0, "CNRYa")], [Item("m", 0, "CNRYb")])
        .Calls("txn - [[append l CNRYa] [r m []]]", "txn - [[append m CNRYb] [r l []]]")
        .Calls($"txn - [[r l {read}] [r m [CNRYb]]]"));

    [TestCase("[b0 100] [b1 105]", ExpectedResult = true)]
    [TestCase("[b0 100] [b1 104]", ExpectedResult = false)]
    [TestCase("[b0 95] [b1 100]", ExpectedResult = false)]
    public bool A_read_torn_by_a_racing_transfer_is_explained(string read) => IsExplained("bank-balances", Lost, new LoggedRun()
        .Race([Text("b0", "95 CNRYa"), Text("b1", "105 CNRYb")], ["!other="])
        .Calls("transfer b [b0 b1 5 CNRYa CNRYb]", $"read b [{read}]").Calls("read b [[b0 95] [b1 105]]"));

    [TestCase("[CNRYc]", ExpectedResult = true)]
    [TestCase("[]", ExpectedResult = false)]
    public bool A_queue_gap_left_by_two_racing_pushes_is_explained(string rest) => IsExplained("queue", Lost, new LoggedRun()
        .Race([Item("q", 0, "CNRYa")], [Item("q", 0, "CNRYb")]).Entry(53, 54, Item("q", 2, "CNRYc"))
        .Entry(54, 55, Claim(0), Item("q", 0)).Entry(55, 56, Claim(1))
        .Calls("enqueue q CNRYa", "enqueue q CNRYb").Calls("enqueue q CNRYc")
        .Calls("dequeue q CNRYb").Calls("dequeue q nil").Calls($"drain q {rest}"));

    [TestCase("[CNRYc]", ExpectedResult = true)]
    [TestCase("[]", ExpectedResult = false)]
    public bool Racing_pops_that_return_one_element_and_skip_the_next_are_explained(string rest) => IsExplained("queue", Lost, new LoggedRun()
        .Entry(1, 2, Item("q", 0, "CNRYa")).Entry(2, 3, Item("q", 1, "CNRYb")).Entry(3, 4, Item("q", 2, "CNRYc"))
        .Race([Claim(0), Item("q", 0)], [Claim(0), Item("q", 0)])
        .Calls("enqueue q CNRYa").Calls("enqueue q CNRYb").Calls("enqueue q CNRYc")
        .Calls("dequeue q CNRYa", "dequeue q CNRYa").Calls($"drain q {rest}"));

    [TestCase("nil", ExpectedResult = true)]
    [TestCase("CNRYa", ExpectedResult = false)]
    public bool Racing_receives_of_one_message_are_explained(string third)
    {
        const string Message = $"!sqs|msg|data|{Queue}aWQ={{\"body\":\"Q05SWWE=\"}}", Visible =
            $"!sqs|msg|vis|{Queue}1";
        return IsExplained("visibility", Lost, new LoggedRun()
            .Entry(1, 2, Message, Visible + "=id").Race([Visible, Message + "1"], [Visible, Message + "2"])
            .Calls("send q [g CNRYa]").Calls("receive q CNRYa", "receive q CNRYa").Calls($"receive q {third}"));
    }

    [TestCase("CNRYb", ExpectedResult = true)]
    [TestCase("nil", ExpectedResult = false)]
    public bool Two_racing_conditional_writes_that_both_succeed_are_explained(string read) => IsExplained("redis", Lost, new LoggedRun()
        .Race([Text("y.a", "CNRYa")], [Text("y.a", "CNRYb")])
        .Calls("command y [[SET y.a CNRYa NX OK]]", "command y [[SET y.a CNRYb NX OK]]")
        .Calls($"read y [[GET y.a {read}]]"));

    [TestCase("CNRYa", ExpectedResult = true)]
    [TestCase("CNRYb", ExpectedResult = false)]
    public bool A_skipped_append_was_never_visible(string read) => IsExplained(
        "list-append",
        new DroppedWritesExplanation { Because = [DropReason.SameTimestamp] },
        new LoggedRun().Entry(1, 2, Item("l", 0, "CNRYa")).Entry(1, 2, Item("l", 0, "CNRYb"))
            .Calls("txn - [[append l CNRYa]]", "txn - [[append l CNRYb]]", $"txn - [[r l [{read}]]]")
            .Calls("txn - [[r l [CNRYa]]]"));

    [TestCase(2, "[CNRYa CNRYa]", ExpectedResult = true)]
    [TestCase(2, "[CNRYa CNRYa CNRYa]", ExpectedResult = false)]
    [TestCase(3, "[CNRYa CNRYa CNRYa]", ExpectedResult = false)]
    public bool A_duplicate_push_is_explained_only_by_copies_in_the_log(int copies, string read)
    {
        var (list, queue) = (new LoggedRun(), new LoggedRun());
        for (var copy = 0; copy < copies; copy++)
            Array.ForEach([list, queue], run => run.Entry((ulong)copy + 1, (ulong)copy + 2, Item("l", copy, "CNRYa")));
        var isExplained = IsExplained("queue", Repeated, queue.Calls("enqueue l CNRYa").Calls($"drain l {read}"));
        list.Calls("txn - [[append l CNRYa]]").Calls($"txn - [[r l {read}]]");
        Assert.That(IsExplained("list-append", Repeated, list), Is.EqualTo(isExplained));
        return isExplained;
    }

    [TestCase("CNRYc", ExpectedResult = true)]
    [TestCase("CNRYa", ExpectedResult = false)]
    public bool A_repeated_value_returns_only_where_the_log_has_it(string read) =>
        IsExplained("register", Repeated, new LoggedRun()
        .Entry(1, 2, Text("r", "CNRYa")).Entry(2, 3, Text("r", "CNRYb")).Entry(3, 4, Text("r", "CNRYa"))
        .Entry(4, 5, Text("r", "CNRYc"))
        .Calls("write r CNRYa").Calls("write r CNRYb").Calls("read r CNRYa").Calls("write r CNRYc")
        .Calls($"read r {read}"));

    [TestCase("CNRYa", ExpectedResult = true)]
    [TestCase("CNRYb", ExpectedResult = false)]
    public bool A_copy_may_land_during_the_final_reads(string last)
    {
        var run = new LoggedRun()
            .Entry(1, 2, Text("r", "CNRYa")).Entry(2, 3, Text("r", "CNRYb")).Entry(3, 4, Text("r", "CNRYa"))
            .Calls("write r CNRYa").Calls("write r CNRYb");
        run.Timeline.Add(new RunEvent(run.History[^1].Time + 1, RunEventKind.FinalReads, "", [], ""));
        run.Calls("read r CNRYb").Calls("read r CNRYa").Calls($"read r {last}");
        return IsExplained("register", Repeated, run);
    }

    [Test]
    public void One_entry_that_appends_twice_is_no_repeated_command() => Assert.That(
        IsExplained("list-append", Repeated, new LoggedRun().Entry(1, 2, Item("l", 0, "CNRYa"), Item("l", 1, "CNRYa"))
            .Calls("txn - [[append l CNRYa]]").Calls("txn - [[r l [CNRYa CNRYa]]]")),
        Is.False);

    private static string Claim(int at) => $"!lst|claim|\0\0\0\u0001q{at:D8}=";

    private static bool IsExplained(string model, IssueExplanation explanation, LoggedRun run)
    {
        var (before, after) = run.Check(model, explanation);
        Assert.That(before, Is.EqualTo(Verdict.Invalid));
        Assert.That(after, Is.Not.EqualTo(Verdict.Unknown));
        return after == Verdict.Valid;
    }
}
