using System.Collections.Immutable;
using System.Data.Common;
using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Reads and writes the archive's <c>runs</c> table, and reads each run's cause summaries.</summary>
internal static class RunTable
{
    private const string Newest = "select id from runs order by started desc, id desc limit @most";

    /// <summary>The SQL that inserts or updates a run. It returns no id if the stored result is unchanged.</summary>
    private const string Upsert =
        """
        insert into runs (fingerprint, judgement, folder, started, seconds, seed, workload, scenario, defect, driver,
          node_commit, nodes, verdict, outcome, node_program, node_digest)
        values (@fingerprint, @judgement, @folder, @started, @seconds, @seed, @workload, @scenario, @defect, @driver,
          @commit, @nodes, @verdict, @outcome, @program, @digest)
        on conflict (fingerprint) do update set judgement = excluded.judgement, seconds = excluded.seconds, verdict = excluded.verdict,
          outcome = excluded.outcome, node_program = excluded.node_program, node_digest = excluded.node_digest
        where runs.judgement <> excluded.judgement or runs.outcome <> excluded.outcome or runs.node_program is null
        returning id
        """;

    /// <summary>Leaves out the runs that were archived without their build, so that they are added again.</summary>
    public static async Task<ImmutableHashSet<RunIdentity>> ReadIdentitiesAsync(SqlSession session) =>
    [
        .. await session.ReadAsync(
            "select fingerprint, judgement from runs where node_program is not null",
            row => new RunIdentity(row.GetString(0), row.GetString(1))),
    ];

    /// <returns>The row's id; null if there is nothing new.</returns>
    public static async Task<long?> WriteAsync(SqlSession session, RunIdentity identity, RunOutline run) => (long?)await session.ScalarAsync(
        Upsert,
        ("fingerprint", identity.Fingerprint),
        ("judgement", identity.Judgement),
        ("folder", run.Folder),
        ("started", run.Started.ToUniversalTime()),
        ("seconds", run.Seconds),
        ("seed", run.Seed.ToString(CultureInfo.InvariantCulture)),
        ("workload", run.Workload),
        ("scenario", run.Scenario),
        ("defect", run.Defect),
        ("driver", run.Driver),
        ("commit", run.Commit),
        ("program", run.Program),
        ("digest", run.Digest),
        ("nodes", (long)run.Nodes),
        ("outcome", run.RecordedOutcome is { } outcome ? VerdictName.Of(outcome) : null),
        ("verdict", VerdictName.Of(run.Verdict)));

    public static async Task<ImmutableArray<RunOutline>> ReadAsync(SqlSession session, int most)
    {
        var causes = await session.ReadAsync(
            "select run, mechanism, what, findings, signature, known_issue, known_issue_link, issue, step from causes "
                + $"where run in ({Newest}) order by run, place",
            row => (Run: row.GetInt64(0), Cause: new CauseOutline(row.GetString(1), row.GetString(2), row.GetInt32(3))
            {
                Signature = row.OptionalText(4),
                KnownIssue = row.OptionalText(5),
                KnownIssueLink = row.OptionalText(6),
                Issue = row.OptionalText(7),
                Step = row.OptionalText(8),
            }),
            ("most", (long)most));
        var ofRun = causes.ToLookup(cause => cause.Run, cause => cause.Cause);
        return
        [
            .. await session.ReadAsync(
                "select id, folder, started, seconds, seed, workload, scenario, defect, driver, node_commit, nodes, "
                    + $"verdict, outcome, node_program, node_digest from runs where id in ({Newest}) "
                    + "order by started, id",
                row => Outline(row) with { Causes = [.. ofRun[row.GetInt64(0)]] },
                ("most", (long)most)),
        ];
    }

    private static RunOutline Outline(DbDataReader row) => new()
    {
        Folder = row.GetString(1),
        Started = row.GetFieldValue<DateTimeOffset>(2),
        Seconds = row.GetDouble(3),
        Seed = ulong.Parse(row.GetString(4), CultureInfo.InvariantCulture),
        Workload = row.GetString(5),
        Scenario = row.OptionalText(6),
        Defect = row.OptionalText(7),
        Driver = row.OptionalText(8),
        Commit = row.OptionalText(9),
        Program = row.OptionalText(13) ?? "",
        Digest = row.OptionalText(14),
        Nodes = row.GetInt32(10),
        Verdict = VerdictName.Parse(row.GetString(11)),
        RecordedOutcome = row.OptionalText(12) is { } outcome ? VerdictName.Parse(outcome) : null,
    };
}
