using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
internal sealed class RedisOracleTests
{
    private static readonly RequestSequence Sequence =
        new(new RequestTable(RequestTable.Redis), [new("APPEND", "${ns} abc"), new("SAVE", "")]);

    [Test]
    public async Task Each_sequence_meets_an_empty_server_that_takes_no_admin_commands()
    {
        var oracle = new RedisOracle(Path.GetDirectoryName(InstalledProgram.RequireRedis()));

        await oracle.SendAsync(Sequence, default);
        var replies = await oracle.SendAsync(Sequence, default);

        Assert.That(oracle.Problem, Is.Null);
        Assert.That((replies[0].Text, replies[1].IsError), Is.EqualTo(("3", true)));
    }

    [Test]
    public async Task A_missing_server_is_reported()
    {
        var oracle = new RedisOracle("");

        Assert.That(await oracle.SendAsync(Sequence, default), Is.Empty);
        Assert.That(oracle.Problem, Does.Contain("PATH"));
    }
}
