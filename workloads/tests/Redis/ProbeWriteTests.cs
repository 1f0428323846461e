using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Workloads.Tests.Redis;

internal sealed class ProbeWriteTests
{
    private const string Set = "*3\r\n$3\r\nSET\r\n$2\r\n~2\r\n$1\r\n1\r\n";
    private const string Refusal = "-cross-group snapshot requires readWatermarkAdvance on every peer\r\n";

    [TestCase("+OK\r\n", null, ExpectedResult = true)]
    [TestCase("$2\r\nOK\r\n", null, ExpectedResult = true)]
    [TestCase("-NOTLEADER leader unavailable\r\n", null, ExpectedResult = false)]
    [TestCase(Refusal, ":1\r\n", ExpectedResult = true)]
    [TestCase(Refusal, "-ERR operation outcome unknown\r\n", ExpectedResult = false)]
    public async Task<bool> A_group_that_refuses_set_is_probed_with_sadd(string toSet, string? toSadd)
    {
        using var server = new ScriptedServer();
        var probe = ProbeWrite.TimeAsync(
            server.Address, "~2", TimeSpan.FromMinutes(1), TimeProvider.System, CancellationToken.None);
        using var connection = await server.AcceptAsync();
        await ScriptedServer.ExpectAsync(connection, Set);
        await ScriptedServer.SendAsync(connection, toSet);
        if (toSadd is not null)
        {
            await ScriptedServer.ExpectAsync(connection, "*3\r\n$4\r\nSADD\r\n$2\r\n~2\r\n");
            await ScriptedServer.SendAsync(connection, toSadd);
        }

        return await probe is not null;
    }
}
