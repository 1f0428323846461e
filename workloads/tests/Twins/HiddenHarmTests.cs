using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>Harm in the answers does not pass behind an excused change, or because it is rare.</summary>
[TestFixture]
internal sealed class HiddenHarmTests
{
    /// <summary>No model knows <c>TUNE</c>.</summary>
    private const string Table = """
        protocol redis
        section sets
        first SADD ${ns} needle
        first PING
        first TUNE ${ns}
        first SISMEMBER ${ns} needle
        last SMEMBERS ${ns}
        section read
        first SADD ${ns} needle
        last SMEMBERS ${ns}
        """;

    [TestCase(null, ExpectedResult = Verdict.Valid)]
    [TestCase("TUNE", ExpectedResult = Verdict.Invalid)]
    public async Task<Verdict> An_approved_refusal_must_have_no_effect(string? clearsOn)
    {
        var report = await CompareAsync(new(), new() { Error = Refuse("ERR too loud"), ClearsOn = clearsOn });

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            report.FindBroken()?.Cause,
            Is.EqualTo(clearsOn is null ? null : "redis: TUNE is refused, but changes the contents"));
        Assert.That(report.FindBroken()?.Requests ?? [], Has.None.Contain("PING"));
        return Approve(report).Verdict;
    }

    [Test]
    public async Task The_effect_of_a_refusal_shows_without_a_final_read()
    {
        var candidate = new SetStore { Error = Refuse("ERR too loud"), ClearsOn = "TUNE" };

        var report = await CompareAsync(new(), candidate, Table.Replace("last", "first", StringComparison.Ordinal));

        Assert.That(report.FindBroken()?.Operation, Is.EqualTo("SMEMBERS"));
    }

    [Test]
    public async Task A_refusal_that_follows_from_other_contents_is_no_new_guard()
    {
        const string Twice = """
            protocol redis
            section sets
            first SADD ${ns} needle
            first TUNE ${ns} once
            first TUNE ${ns} twice
            last SCARD ${ns}
            section read
            first SADD ${ns} needle
            last SMEMBERS ${ns}
            """;
        Request? previous = null;
        var candidate = new SetStore
        {
            ClearsOn = "TUNE",
            Answer = row => (previous, previous = row) is ({ Operation: "TUNE" }, { Operation: "TUNE" })
                ? new JsonObject { ["error"] = "ERR it is gone" }
                : null,
        };

        Assert.That(Approve(await CompareAsync(new(), candidate, Twice)).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public async Task A_write_that_is_now_refused_is_not_missed()
    {
        var report = await CompareAsync(new() { ClearsOn = "TUNE" }, new() { Error = Refuse("ERR too loud") });

        Assert.That((report.Verdict, Approve(report).Verdict), Is.EqualTo((Verdict.Invalid, Verdict.Valid)));
    }

    [Test]
    public async Task The_requests_after_a_new_or_refused_one_are_still_compared([Values] bool isNew)
    {
        var old = new SetStore { Error = Refuse(isNew ? "ERR unknown command" : null) };
        var candidate = new SetStore
        {
            Error = Refuse(isNew ? null : "ERR too loud"),
            Answer = row => row.Operation == "SISMEMBER" ? 0L : null,
        };

        var report = Approve(await CompareAsync(old, candidate));

        Assert.That(report.Differences.Where(report.Fails).Select(one => one.Operation), Is.EqualTo(["SISMEMBER"]));
    }

    [TestCase("ERR encrypted value failed integrity check", ExpectedResult = Verdict.Unknown)]
    [TestCase("ERR decrypt value: unknown key_id", ExpectedResult = Verdict.Unknown)]
    [TestCase("ERR not the leader", ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> A_value_that_once_fails_its_integrity_check_leaves_a_doubt(string error)
    {
        var reads = 0;
        var candidate = new SetStore
        {
            Answer = row => row.Operation == "SISMEMBER" && reads++ == 0 ? new JsonObject { ["error"] = error } : null,
        };

        return (await CompareAsync(new(), candidate)).Verdict;
    }

    [Test]
    public async Task A_failed_decryption_counts_although_the_base_gives_no_answer()
    {
        var reads = 0;
        var candidate = new SetStore
        {
            Error = name => name == "SISMEMBER" && reads++ == 0 ? "ERR encrypted value failed integrity check" : null,
        };

        var report = await CompareAsync(new() { CrashesAt = 1 }, candidate);

        Assert.That(report.Doubts, Has.One.Contains("SISMEMBER cannot decrypt"));
    }

    [TestCase("", ExpectedResult = true)]
    [TestCase("first PEXPIRE ${ns} 100000\n", ExpectedResult = false)]
    public async Task<bool> A_value_that_is_missing_once_leaves_a_doubt_unless_it_may_have_expired(string row)
    {
        var reads = 0;
        var table = $"protocol redis\nsection sets\nfirst SADD ${{ns}} needle\n{row}last SMEMBERS ${{ns}}";
        var candidate = new SetStore { Answer = one => Reply(one, isLossy: true) };

        var report = await CompareAsync(new() { Answer = one => Reply(one, isLossy: false) }, candidate, table);

        return report.HasUnconfirmed;

        JsonNode? Reply(Request one, bool isLossy) => one.Operation == "PEXPIRE" ? 1L
            : isLossy && one.Operation == "SMEMBERS" && reads++ == 0 ? new JsonArray()
            : (JsonNode?)null;
    }

    private static Func<string, string?> Refuse(string? error) => name => name == "TUNE" ? error : null;

    private static TwinReport Approve(TwinReport report) =>
        new ApprovedChanges("file", new ApprovedChanges("file", "").Update(report, addsLooser: false)).ApplyTo(report);

    private static Task<TwinReport> CompareAsync(SetStore baseline, SetStore candidate, string table = Table)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", table);
        var pair = new TwinPair(baseline, candidate, time);
        var comparison = new TwinComparison(pair, reader.Tables, time) { EndsWhenSent = true };
        return comparison.RunAsync(new("base", "candidate", 1), TimeSpan.Zero, default);
    }
}
