using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Damage;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Names;
using static Elastickv.Jepsen.Checker.Tests.Explanations.Writes.TestRows;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

/// <summary>
/// Crosses the options of a plan with the readers of rows and log entries. Each run has a right write and a wrong read.
/// </summary>
/// <remarks>
/// Settings reach the readers through the compactors, which fold lengths into headers and drop old versions. Points
/// reach them through late commits, and through locks that a kill leaves behind.
/// </remarks>
internal sealed class RowReaderTests
{
    private const string Group = "y1";

    private static readonly int[] Sizes = [0, 48, 128, 1_000, 20_000];

    private static readonly string[] Names = [.. EdgeCases.Sets.SelectMany(set => new[] { set.A, set.B, set.C })];

    /// <summary>A command on the key K with the name N and the value V, its reply, and its rows.</summary>
    private static readonly (string Command, string Reply, Func<string, string, string, string[]> Rows)[] Layouts =
    [
        ("SET K V", "\"OK\"", (key, _, value) => [Text(key, value)]),
        ("SET K V", "\"OK\"", (key, _, value) => [$"!redis|str|{key}={value}"]),
        ("RPUSH K V", "1", (key, _, value) => [Item(key, 0, value), Push(key, 0, "id")[1]]),
        ("RPUSH K V", "1", (key, _, value) =>
            [Item(key, 0, value), $"!lst|meta|{key}={Number(0)}{Number(1)}{Number(1)}"]),
        ("HSET K N V", "1", (key, name, value) => [Field(key, name, value), Header("hs", key, 1)]),
        ("HSET K N V", "1", (key, name, value) => [Field(key, name, value), $"!hs|meta|d|{Sized(key)}id={Number(1)}"]),
        ("HSET K N V", "1", (key, name, value) =>
            [$"!redis|hash|{key}=\0RH\u0001{Nest(1, Nest(1, name) + Nest(2, value))}"]),
        ("SADD K V", "1", (key, _, value) => [$"!redis|set|{key}=\0RS\u0001{Nest(1, value)}"]),
        ("ZADD K 0 V", "1", (key, _, value) => [$"!redis|zset|{key}=\0RZ\u0001{Nest(1, Nest(1, value))}"]),
        ("XADD K 5-2 N V", "\"5-2\"", (key, name, value) =>
        [
            $"!stream|entry|{Sized(key)}{Number(5)}{Number(2)}=\0RXE\u0001{Nest(2, name)}{Nest(2, value)}",
            $"!stream|meta|{Sized(key)}={Number(1)}{Number(5)}{Number(2)}",
        ]),
        ("XADD K 5-2 N V", "\"5-2\"", (key, name, value) =>
        [
            $"!stream|ent|{Sized(key)}{Number(5)}{Number(2)}={Sized(name)}{Sized(value)}",
            $"!stream|meta|{Sized(key)}={Number(5)}{Number(2)}{Number(1)}",
        ]),
    ];

    public enum Logging
    {
        OneGroup,
        LateCommit,
        CollectedVersions,
        TwoGroups,
        LockLeftBehind,
    }

    [Test]
    public void Every_reader_sees_the_write_as_the_history_has_it([Values] ValueShape shape, [Values] Logging logging)
    {
        foreach (var (label, run, stored) in CreateRuns(shape, logging, corrupts: false))
        {
            var evidence = new RunEvidence(run, [], ClientRequest.Of, CancellationToken.None);
            var (log, index) = (LogProofs.Read(evidence), CommitIndex.Of(evidence));
            var commits = index.CommitsOf(Group)!;

            Assert.That(commits.Select(index.SenderOf), Is.EqualTo([evidence.Attempts[0]]), label);
            Assert.That(log.OperationsOn(commits[0].Stored[0]), Is.EqualTo(evidence.Attempts), label);
            Assert.That(new KeyRows(index, log, Group, commits).IsDamagedBy(0), Is.False, label);
            Assert.That(WrittenValues.In(run).Find(Group, stored)?.Invoked, Is.Zero, label);
            Assert.That(FindWrongSteps(run), Has.One.Items.And.All.Match("^EXISTS .*: nothing is found$"), label);
        }
    }

    [Test]
    public void A_changed_last_byte_is_a_value_that_was_never_sent([Values] ValueShape shape)
    {
        foreach (var (label, run, _) in CreateRuns(shape, Logging.OneGroup, corrupts: true))
            Assert.That(FindWrongSteps(run), Has.Some.Not.StartsWith("EXISTS").And.None.Null, label);
    }

    private static List<string?> FindWrongSteps(RunRecord run)
    {
        var rejected = new ModelChecker("redis", "redis").Check(run, CancellationToken.None);
        var analysis = StepAnalysis.Of(new RunEvidence(run, [rejected], ClientRequest.Of, CancellationToken.None));
        return [.. analysis.Apply(rejected, one => one.Diagnosis is not null).Findings.Select(one => one.Step)];
    }

    private static IEnumerable<(string Label, RunRecord Run, byte[] Stored)> CreateRuns(
        ValueShape shape, Logging logging, bool corrupts)
    {
        var random = new SeededRandom((ulong)((100 * (int)shape) + (int)logging));
        using var codec = new CanaryCodec(random.NextUInt64());
        foreach (var size in Sizes)
        {
            var form = new ValueForm(size, shape);
            using IWorkload workload = new Mix(WorkloadCatalogue.Find("redis-model"), 1, _ => null!, form);
            foreach (var (number, (command, reply, rows)) in Layouts.Index())
            {
                var (key, name) = ($"{random.Pick(["", "1:"])}{Group}.{random.Pick(Names)}", random.Pick(Names));
                var canary = codec.Encode(new CanaryContent(number, size, 0, 0));
                var stored = form.Fill(CanaryCodec.OnDisk(canary));
                stored[^1] ^= (byte)(corrupts ? 1 : 0);
                var words = command.Split(' ')
                    .Select(word => word switch { "K" => key, "N" => name, "V" => canary, _ => word });
                var run = new RunRecord
                {
                    History = new([.. Call(0, "command", words, reply), .. Call(2, "read", ["EXISTS", key], "0")]),
                    Canaries = [new("", Group, CanaryCodec.OnDisk(canary), Acked: true) { Operation = 0 }],
                    RemovePadding = workload.RemovePadding,
                };
                var written = rows(ToBytes(key), ToBytes(name), Encoding.Latin1.GetString(stored));
                Checker.Formats.Images.Derived.From(run, inputs: null, () => Replay(logging, written));
                yield return ($"layout {number}, size {size}, key {key}, name {name}", run, stored);
            }
        }
    }

    private static IEnumerable<Operation> Call(int index, string function, IEnumerable<string> words, string reply) =>
        new[] { OperationValue.Nil, OperationValue.Parse(reply) }.Select((result, at) => new Operation
        {
            Index = index + at,
            Time = index + at,
            Process = index,
            Type = at == 0 ? OperationType.Invoke : OperationType.Ok,
            Function = function,
            Key = Group,
            Value = OperationValue.Of([OperationValue.Of([.. words.Select(word => OperationValue.Of(word)), result])]),
        });

    private static LogReplay Replay(Logging logging, string[] written)
    {
        var rows = written.Append("other=").Select(row => row.Split('=', 2))
            .Select(row => new Mutation(row[0], Encoding.Latin1.GetBytes(row[1]))).ToList();
        List<LoggedRequest>[] logs = logging switch
        {
            Logging.TwoGroups => [InTwoPhases(rows[..1]), InTwoPhases(rows[1..])],
            Logging.LockLeftBehind => [InTwoPhases(rows[..1]), InTwoPhases(rows[1..])[..1]],
            Logging.LateCommit =>
                [[Entry(RequestPhase.OnePhase, 3, rows[^1..]), Entry(RequestPhase.OnePhase, 2, rows[..^1])]],
            _ => [[Entry(RequestPhase.OnePhase, 2, rows)]],
        };
        return new LogReplay([.. logs.Select(log => new GroupReplay(log, Store(log)))], []);

        LoggedRequest Entry(RequestPhase phase, ulong commit, List<Mutation> part) =>
            new() { Phase = phase, Start = 1, Commit = commit, Primary = rows[0].Key, Rows = part };

        List<LoggedRequest> InTwoPhases(List<Mutation> part) =>
            [Entry(RequestPhase.Prepare, 1, part), Entry(RequestPhase.Commit, 2, part)];

        GroupStore Store(List<LoggedRequest> log) => logging == Logging.CollectedVersions
            ? new("n1", ulong.MaxValue, 2, [])
            : new("n1", ulong.MaxValue, 0, [.. log.Where(entry => entry.Phase != RequestPhase.Prepare)
                .SelectMany(entry => entry.Rows, (entry, row) => (row, entry.Commit))]);
    }

    private static string ToBytes(string text) => Encoding.Latin1.GetString(Encoding.UTF8.GetBytes(text));

    /// <summary>Encodes a length-delimited protobuf field.</summary>
    private static string Nest(int field, string bytes) => $"{(char)((field << 3) | 2)}{Varint(bytes.Length)}{bytes}";

    private static string Varint(int number) =>
        number < 128 ? $"{(char)number}" : $"{(char)(128 + (number % 128))}{Varint(number / 128)}";
}
