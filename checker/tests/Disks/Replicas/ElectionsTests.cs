using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

/// <summary>A log is written as words: <c>2.5</c> is entry 5 of term 2, <c>2:n1:4</c> a hard state of term 2 with a vote for n1 and commit index 4, <c>?</c> damage.</summary>
internal sealed class ElectionsTests
{
    private const string Founded = "1.1 1::1 ";
    private const string Silent = Founded + "2::1 2.2";
    private const string Backlog = Founded + "2:n1:1 2.2 2.3 2.4 3:n1:1 ";
    private const string Counting = Backlog + "3.5 3:n1:2 3:n1:3 3:n1:4 3:n1:5 3.6";

    private static readonly byte[] ThreeMembers =
        Captured.Bytes(Captured.WholeFolder().Files.Single(file => file.Name == DataPaths.Peers));

    [Test]
    public void A_term_with_a_leader_but_no_persisted_vote_is_reported_once()
    {
        var result = Check(Silent, Silent, Silent);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            Told(result),
            Is.EqualTo(
                [
                    $"vote-not-stored n1 final wal/0.wal {Log(Founded + "2::1").Length}: a vote was not persisted: "
                        + $"term 2 had a leader, which wrote entry 2, but no member's log has a vote in that term",
                ]));
        Assert.That(result.Looked["elections"], Is.EqualTo(1));
    }

    [TestCase(Founded + "2:n1:1", TestName = "A vote is there")]
    [TestCase("2::1 2.2", TestName = "A log begins in the term")]
    [TestCase(Founded, TestName = "A log ends before the term")]
    [TestCase(Founded + "? 2::1", TestName = "A log is damaged")]
    [TestCase(null, TestName = "A disk is missing")]
    public void A_missing_vote_is_not_reported_if_the_logs_are_incomplete(string? third) => Assert.That(Told(third is null ? Check(Silent, Silent) : Check(Silent, Silent, third)), Is.Empty);

    [Test]
    public void Bootstrap_entries_need_no_vote() => Assert.That(Told(Check([.. Enumerable.Repeat("0::0 " + Founded, 3)])), Is.Empty);

    [Test]
    public void Votes_are_not_checked_on_disks_without_a_member_list() => Assert.That(Told(CheckWith([], Silent, Silent, Silent)), Is.Empty);

    [Test]
    public void A_leader_that_commits_an_older_term_entry_first_is_reported_once() => Assert.That(
        Told(Check(Counting, Backlog)),
        Is.EqualTo([$"older-term-committed n1 final wal/0.wal {Log(Backlog + "3.5 3:n1:2").Length}: n1 led term 3 and committed entry 3, from an older term, before any entry of its own term"]));

    [TestCase(Backlog + "3.5 3:n1:1 3:n1:5 3.6", Backlog, TestName = "Its own entry commits them")]
    [TestCase(Backlog + "3.5 3:n1:3 3:n1:3 3.6", Backlog, TestName = "It learnt it as a candidate")]
    [TestCase(Backlog + "3.5 3:n1:2 3:n1:3 4:n2:3 4.6", Backlog, TestName = "It may have led no more")]
    [TestCase(Counting, Founded + "3:n2:1", TestName = "It lost the election")]
    [TestCase(Backlog, Counting, TestName = "It follows")]
    public void Legal_commits_of_older_term_entries_are_not_reported(string first, string second) => Assert.That(Told(Check(first, second)), Is.Empty);

    private static IEnumerable<string> Told(CheckResult result) =>
        result.Findings.Where(finding => !finding.IsDoubt).Select(finding => $"{finding.Kind} {finding.Node} {finding.Capture} {finding.File} {finding.Offset}: {finding.Message}");

    private static CheckResult Check(params string[] logs) => CheckWith(ThreeMembers, logs);

    private static CheckResult CheckWith(byte[] members, params string[] logs) => new ReplicaChecker().Check(
        TestRun.Of([.. logs.Select((log, place) => new Disk($"n{place + 1}").With("wal/0.wal", Log(log).ToArray())
            .With(DataPaths.Peers, members).Image)], []), CancellationToken.None);

    private static ForgedWal Log(string words) => words.Split(' ', StringSplitOptions.RemoveEmptyEntries).Aggregate(new ForgedWal(), (log, word) => word.Split('.', ':') switch
    {
        [var term, var index] => log.Entry(Number(term), Number(index), []),
        [var term, var vote, var commit] => log.Append(
            (ulong)WalRecordType.HardState, [.. ForgedWal.Field(1, Number(term)), .. ForgedWal.Field(2, vote.Length == 0 ? 0 : FullNodeId.Of(vote)), .. ForgedWal.Field(3, Number(commit))]),
        _ => log.Append((ulong)WalRecordType.Entry, [0xFF]),
    });

    private static ulong Number(string digits) => ulong.Parse(digits, CultureInfo.InvariantCulture);
}
