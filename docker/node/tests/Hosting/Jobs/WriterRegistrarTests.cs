using Elastickv.Node.Hosting.Jobs;
using Elastickv.Node.Logging;
using Elastickv.Node.Tests.Admin.Services;
using Elastickv.Node.Transport;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Grpc.Core;

namespace Elastickv.Node.Tests.Hosting.Jobs;

/// <summary>Spec §5.4: who is not registered under the active raft key may propose nothing else, so a new leader that is not serves no write.</summary>
public sealed class WriterRegistrarTests
{
    [Test]
    [CancelAfter(60_000)]
    public async Task A_leader_that_hangs_does_not_keep_its_successor_from_registering_itself(CancellationToken timeUp)
    {
        using var directory = new TemporaryDirectory();
        var hung = new HungLeader();
        await using var endpoint = new KestrelEndpoint("127.0.0.1:0");
        endpoint.MapService(hung);
        await endpoint.StartAsync(timeUp);
        using var cluster = new FakeCluster();
        var itself = cluster.Status;
        cluster.Status = itself with { LeaderId = "n2", LeaderAddress = endpoint.LocalEndPoint.ToString(), Role = "follower" };
        var cipher = UnregisteredWriter.Of(cluster, directory);
        using var rpc = new RpcClient();
        await using var registrar = new WriterRegistrar(cipher, cluster, rpc, new NodeLog(TextWriter.Null, TimeProvider.System)) { AttemptLimit = TimeSpan.FromHours(1) };
        registrar.Start();
        await hung.Asked.WaitAsync(timeUp);

        cluster.Status = itself;
        registrar.WakeIfChanged();

        while (cluster.FindWriter(2, cluster.Identity.Id16) is null)
            await Task.Delay(10, timeUp);
    }

    /// <summary>Takes a registration and never answers.</summary>
    private sealed class HungLeader : EncryptionAdmin.EncryptionAdminBase
    {
        private readonly TaskCompletionSource _asked = new();

        public Task Asked => _asked.Task;

        public override async Task<RegisterEncryptionWriterResponse> RegisterEncryptionWriter(RegisterEncryptionWriterRequest request, ServerCallContext context)
        {
            _asked.TrySetResult();
            await Task.Delay(Timeout.Infinite, context.CancellationToken);
            throw new OperationCanceledException();
        }
    }
}
