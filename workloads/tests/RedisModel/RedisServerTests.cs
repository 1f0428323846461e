using System.Diagnostics;
using System.Globalization;
using System.Net;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.RedisModel;

namespace Elastickv.Jepsen.Workloads.Tests.RedisModel;

/// <summary>Validates the Redis model: whatever the workload generates, a real Redis must agree with it.</summary>
[Category("Slow")]
internal sealed class RedisServerTests
{
    private const int Operations = 1_500;

    [TestCase(1ul, ClientKind.Raw)]
    [TestCase(2ul, ClientKind.Strict)]
    public async Task A_real_Redis_gives_the_replies_of_the_model(ulong seed, ClientKind client)
    {
        var program = InstalledProgram.RequireRedis();
        using var port = new ServerPort();
        var address = port.Address;
        string[] arguments =
        [
            "--bind", "127.0.0.1", "--port", address.Port.ToString(CultureInfo.InvariantCulture), "--save", "",
            "--hz", "200", "--logfile", "/dev/null",
        ];
        using var server = Process.Start(program, arguments);
        try
        {
            await WaitForAsync(address);
            var result = await RunAsync(RedisClients.Create(client, address, TimeProvider.System), seed);

            Assert.That(result.Findings.Select(finding => finding.Message), Is.Empty);
            Assert.That(result.Looked["sequential-replies"], Is.GreaterThan(2 * Operations));
            Assert.That(result.Looked["different-replies"], Is.Zero);
        }
        finally
        {
            server.Kill();
            await server.WaitForExitAsync();
        }
    }

    private static async Task WaitForAsync(IPEndPoint address)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        await using var client = new RespClient(address, TimeProvider.System);
        while (await client.ExchangeAsync(RespCommand.Of("PING"), TimeSpan.FromSeconds(30), timeout.Token)
            is RespExchange.NotSent)
            await Task.Delay(20, timeout.Token);
    }

    /// <summary>One process does everything, so that the replies on shared keys are compared one by one, too.</summary>
    private static async Task<CheckResult> RunAsync(IRedisClient connection, ulong seed)
    {
        using var codec = new CanaryCodec(seed);
        var workload =
            new RedisModelWorkload(new WorkloadTools(RedisModelWorkload.Kind, new SeededRandom(seed), codec));
        var session = new RedisSession(connection, TimeSpan.FromSeconds(30));
        var (history, start) = (new List<Operation>(), Stopwatch.GetTimestamp());
        await using (connection)
        {
            for (var i = 0; i < Operations; i++)
            {
                var slot = new OperationSlot(history.Count, 0, 0);
                var invocation = workload.Next(slot);
                workload.Invoked(invocation, slot);
                Record(OperationType.Invoke, invocation, invocation.Value);
                var completion = await workload.InvokeAsync(session, invocation, CancellationToken.None);
                Assert.That(completion.Error, Is.Null, $"{invocation}");
                Record(completion.Type, invocation, completion.Value);
                workload.Completed(invocation, completion);
            }
        }

        return workload.Checkers[0].Check(new RunRecord { History = new History(history) }, CancellationToken.None);

        void Record(OperationType type, Invocation invocation, OperationValue value) => history.Add(new Operation
        {
            Index = history.Count,
            Time = (long)Stopwatch.GetElapsedTime(start).TotalNanoseconds,
            Process = 0,
            Type = type,
            Function = invocation.Function,
            Key = invocation.Key,
            Value = value,
        });
    }
}
