using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>From the bytes of logs and stores to the requests that proofs rest on.</summary>
internal sealed class LogReplayTests
{
    [TestCase("hole", "")]
    [TestCase("damage", "")]
    [TestCase("format", "")]
    [TestCase("format", "group-1/")]
    public void A_log_names_its_first_gap(string gap, string group)
    {
        ForgedEntry[] rest = gap switch
        {
            "hole" => Sketch.Empty(202, 202),
            "damage" => [new(2, 201, Sealer.Proposal(1, new byte[50]))],
            _ => [Sketch.Entry(201, [0, 0x10, 4]), Sketch.Entry(202, [0, 0x10, 4])],
        };
        var image = Sketch.Node("n1", [.. Sketch.Empty(1, 200), .. rest]).CommittedTo(rest[^1].Index).Image("final");
        var files = image.Files.Select(file =>
            file with { Path = file.Path.Replace("wal/", $"{group}wal/", StringComparison.Ordinal) });

        var gaps = LogReplay.Of(Sketch.RunOf(image with { Files = [.. files] }), default).Gaps;

        Assert.That(gaps.Single(), Does.Contain("entry 201"));
        gaps.AssertSnapshot();
    }

    [TestCase("n1 n1 n2", null, ExpectedResult = "n1")]
    [TestCase("n1 n2", null, ExpectedResult = null)]
    [TestCase("n1 n2", "n2", ExpectedResult = "n2")]
    public string? A_leader_was_seen_or_has_most_of_the_stored_votes(string votes, string? seen)
    {
        var disks = votes.Split(' ').Select((candidate, at) =>
        {
            var wal = new ForgedWal().Entry(1, 2, Sketch.Put(2, "a", [1]).Data).Append(
                3, [.. ForgedWal.Field(1, 1), .. ForgedWal.Field(2, FullNodeId.Of(candidate)),
                    .. ForgedWal.Field(3, 2)]);
            return new Disk($"n{at + 1}").With($"data/n{at + 1}/wal/{Path.GetFileName(Sketch.Wal)}", wal.ToArray())
                .With($"data/n{at + 1}/fsm.db/000004.log", Sketch.StoreLog(4, 1, Sketch.Applied(2))).Image;
        });
        var run = Sketch.RunOf([.. disks]) with
        {
            Timeline = seen is null ? [] : new RunSketch().Elect(1, seen).Run.Timeline,
        };

        return LogReplay.Of(run, default).Groups.Single().Leaders.GetValueOrDefault(1UL);
    }

    [Test]
    public void The_last_mutation_of_a_row_counts()
    {
        var decoded = new DecodedRequest(0, 5, [Row("a", 1), Row("b", 2) with { IsPrefix = true }, Row("a", 3)], [])
        {
            Meta = new(7, 6, "a"u8.ToArray()),
        };

        var request = LoggedRequest.Create(decoded, 2, 1);
        var commands = LoggedRequest.Create(decoded with { HasCommands = true }, 2, 1);

        Assert.That(
            request.Rows.Select(row => $"{row.Key}{row.Value![0]} {row.IsPrefix}"),
            Is.EqualTo(["b2 True", "a3 False"]));
        Assert.That((request.Commit, request.PreviousCommit), Is.EqualTo((7UL, 6UL)));
        Assert.That((commands.Phase, commands.Rows.Count), Is.EqualTo((RequestPhase.Commands, 0)));

        static RequestedRow Row(string key, byte value) => new(Encoding.UTF8.GetBytes(key), new[] { value });
    }

    [Test]
    public void Commands_get_rising_timestamps_and_the_rows_that_no_request_names([Values] bool hasNamed)
    {
        List<LoggedRequest> log =
            [new() { Phase = RequestPhase.Commands, Commit = 5 }, new() { Phase = RequestPhase.Commands, Commit = 5 }];
        if (hasNamed)
            log.AddRange(new LoggedRun().Entry(1, 6, "c=x").Log);

        var replay = new GroupReplay(log, Store(9, 0, "a=x@5 b=x@6 c=x@6"));

        Assert.That(
            replay.Requests.Select(one => $"{one.Commit}{string.Concat(one.Written.Select(row => row.Row.Key))}"),
            Is.EqualTo(hasNamed ? new[] { "5a", "6b", "6c" } : ["5a", "6bc"]));
    }

    /// <summary>Entry 2 writes, entry 3 is refused, and entry 4 writes.</summary>
    [TestCase(0, true)]
    [TestCase(1, true)]
    [TestCase(2, false)]
    public void A_store_confirms_requests_up_to_the_first_write_that_it_has_not_applied(int place, bool isConfirmed)
    {
        var log = new LoggedRun().Entry(1, 2, "a=x").Entry(1, 3, "a=y").Entry(3, 4, "b=x").Log;

        Assert.That(
            new GroupReplay(log, Store(2, 0, "a=x@2")).IsConfirmed(log[place], out var why), Is.EqualTo(isConfirmed));
        new[] { why }.AssertSnapshot();
    }

    [Test]
    public void One_store_that_agrees_is_enough()
    {
        var log = new LoggedRun().Entry(1, 2, "a=x").Log;
        var replay = new GroupReplay(log, Store(9, 0, "a=y@2"), Store(9, 0, "a=x@2") with { Node = "n2" });

        Assert.That(replay.IsConfirmed(log[0], out _), Is.True);
    }

    [TestCase(2UL, "b=x@1", true)]
    [TestCase(1UL, "b=x@1", false)]
    [TestCase(1UL, "a=x@3", false)]
    public void A_missing_version_was_refused_unless_it_can_have_been_collected(ulong mark, string rows, bool isApplied)
    {
        var log = new LoggedRun().Entry(1, 2, "a=x").Log;
        var replay = new GroupReplay(log, Store(2, mark, rows));

        Assert.That(log[0].Outcome, Is.EqualTo(isApplied ? RequestOutcome.Applied : RequestOutcome.Refused));
        Assert.That(replay.TookEffect(log[0], log[0].Rows[0]), Is.EqualTo(isApplied));
        Assert.That(replay.IsConfirmed(log[0], out _), Is.True);
    }

    [TestCase("a=y@2", "a=y@2", ExpectedResult = "y")]
    [TestCase("a=y@2", "a=z@2", ExpectedResult = "x")]
    [TestCase("b=x@2", "b=x@2", ExpectedResult = "")]
    public string Only_replicas_that_agree_overrule_the_value_of_a_commit(string first, string second)
    {
        var log = new LoggedRun().Entry(1, 1, "a=x").As(RequestPhase.Prepare).Entry(1, 2, "a").As(RequestPhase.Commit)
            .Log;

        return string.Concat(new GroupReplay(log, Store(9, 0, first), Store(9, 0, second))
            .Requests[1].Written.Select(one => (char)one.Row.Value![0]));
    }

    [Test]
    public void A_prepare_takes_effect_by_its_commit([Values] bool commits)
    {
        var end = commits ? RequestPhase.Commit : RequestPhase.Abort;
        var log = new LoggedRun().Entry(1, 1, "a=x").As(RequestPhase.Prepare).Entry(1, 2, "a").As(end).Log;
        var group = new GroupReplay(log, Store(0, 0, "b=x@1")) { Id = 2 };
        var replay = new LogReplay([group], []);

        Assert.That(group.TookEffect(log[0], log[0].Rows[0]), Is.EqualTo(commits));
        Assert.That(log[1].Written, Has.Count.EqualTo(commits ? 1 : 0));
        Assert.That(replay.ChecksOf(log[1]), Is.EqualTo([log[commits ? 0 : 1]]));
        new[] { replay.Describe(log[1]) }.AssertSnapshot();
    }

    [TestCase(1UL, 5UL, ExpectedResult = true)]
    [TestCase(1UL, 6UL, ExpectedResult = false)]
    [TestCase(4UL, 4UL, ExpectedResult = false)]
    public bool A_request_is_late_if_it_writes_at_or_below_an_applied_timestamp(ulong start, ulong commit) =>
        new GroupReplay(new LoggedRun().Entry(1, 5, "a=x").Entry(start, commit, "b=x").Log).Requests[1].IsLate;

    /// <param name="versions">Each as <c>key=value@timestamp</c>, with one character for each part.</param>
    private static GroupStore Store(ulong index, ulong mark, string versions) => new(
        "n1", index, mark,
        [.. versions.Split(' ').Select(one => (new Mutation(one[..1], [(byte)one[2]]), (ulong)(one[4] - '0')))]);
}
