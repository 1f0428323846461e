using Elastickv.Node.Configuration;
using Elastickv.Node.Tests.Hosting.Upstream;

namespace Elastickv.Node.Tests.Configuration;

public sealed class UpstreamProfileTests
{
    [Test]
    public void Usage_lists_exactly_the_recorded_flags_with_their_types()
    {
        using var usage = new StringWriter();
        UpstreamFlags.Create().WriteUsage(usage, "/app");
        var recorded = Recordings.Lines("flags.tsv").Skip(1).Select(line => line.Split('\t')).ToList();

        Assert.That(
            usage.ToString().Split('\n').Where(line => line.StartsWith("  -", StringComparison.Ordinal)),
            Is.EqualTo(recorded.Select(flag => flag[1] == "bool" ? $"  -{flag[0]}" : $"  -{flag[0]} {flag[1]}")));
        recorded.RemoveAll(flag => flag is [_, _]);
        Assert.That(recorded.Select(flag => UpstreamFlags.Create().String(flag[0])),
            Is.EqualTo(recorded.Select(flag => flag[2])));
    }

    [TestCase("--defect=stale-read")]
    [TestCase("--killAtStep=1")]
    [TestCase("--kekNextFile=next")]
    [TestCase("--encryption-compress")]
    [TestCase("--tsoBatchSize=many")]
    [TestCase("--filesystemCapacity=-1")]
    [TestCase("--keyvizStep=5")]
    public void Our_flags_and_malformed_values_are_usage_errors(string flag) =>
        Assert.That(() => Read([flag]), Throws.TypeOf<UsageException>());

    [Test]
    public void Flags_without_effect_are_accepted() => Assert.That(
        Read(["--keyvizStep=1m30s", "--tsoBatchSize=-1", "--leaderBalance", "--raftJoinAsLearner"]).Profile,
        Is.EqualTo(NodeProfile.Upstream));

    [Test]
    public void Only_the_snapshot_count_of_our_tuning_variables_is_read()
    {
        var tuning = Read([], "7").Tuning;

        Assert.That(
            (tuning.SnapshotCount, tuning.CatchUpEntries, tuning.ElectionTimeoutMs, tuning.LeaseMs),
            Is.EqualTo((7UL, 0UL, 2000, 1700)));
    }

    [Test]
    public void The_defaults_are_rare_snapshots_and_no_splits()
    {
        Assert.That((Read([]).Tuning.SnapshotCount, Read([]).AllowsSplits), Is.EqualTo((100_000UL, false)));
        Assert.That(Read(["--adminInsecureNoAuth"]).AllowsSplits, Is.True);
    }

    [Test]
    public void A_migration_token_is_refused_without_TLS() => Assert.That(
        () => Read(["--splitMigrationTokenFile=token"]),
        Throws.TypeOf<RefusalException>().With.Message.Contains("requires gRPC TLS"));

    [Test]
    public void An_unknown_profile_is_refused() => Assert.That(
        () => NodeOptionsReader.Read(["--raftId", "n1"], name => name == NodeProfiles.Variable ? "real" : null),
        Throws.TypeOf<RefusalException>().With.Message.Contains("use reference or upstream"));

    private static NodeOptions Read(string[] flags, string? tuning = null) => NodeOptionsReader.Read(
        ["--raftId", "n1", .. flags],
        name => name == NodeProfiles.Variable
            ? "upstream" : name.Contains("_RAFT_", StringComparison.Ordinal) ? tuning : null);
}
