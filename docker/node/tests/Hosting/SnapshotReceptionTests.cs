using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Hosting;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Admin.Services;
using Elastickv.Node.Tests.Hosting.Jobs;
using Elastickv.Node.Transport;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Grpc.Core;

namespace Elastickv.Node.Tests.Hosting;

/// <summary>What a snapshot replaces are the only witnesses of an epoch that nobody else knows (spec §5.5).</summary>
public sealed class SnapshotReceptionTests
{
    [Test]
    [CancelAfter(60_000)]
    public async Task A_snapshot_reaches_the_loop_once_the_epochs_are_registered(CancellationToken timeUp)
    {
        using var directory = new TemporaryDirectory();
        var leader = new Registry();
        await using var endpoint = new KestrelEndpoint("127.0.0.1:0");
        endpoint.MapService(leader);
        await endpoint.StartAsync(timeUp);
        using var cluster = new FakeCluster();
        using var rpc = new RpcClient();
        var received = new List<LoopInput.SnapshotArrived>();
        var members = new Members([new GroupMember("n2", endpoint.LocalEndPoint.ToString()!, IsLearner: false)]);
        var reception = new SnapshotReception(Receive, UnregisteredWriter.Of(cluster, directory), members, rpc, NodeSeams.Correct);
        var (message, file) = Snapshot(directory);

        Assert.That((await reception.AcceptAsync(message, file, timeUp), received.Count), Is.EqualTo((false, 0)));
        leader.IsWilling = true;
        Assert.That((await reception.AcceptAsync(message, file, timeUp), received.Count), Is.EqualTo((true, 1)));
        Assert.That(leader.Epochs, Is.EqualTo(new uint[] { 0 }));

        leader.IsWilling = false;
        for (var sentBack = 0; sentBack < SnapshotAdmission.MaxRejections; sentBack++)
            Assert.That(await reception.AcceptAsync(message, file, timeUp), Is.False);
        Assert.That(await reception.AcceptAsync(message, file, timeUp), Is.True, "it must come back to the group some time");

        bool Receive(LoopInput.SnapshotArrived snapshot)
        {
            received.Add(snapshot);
            return true;
        }
    }

    /// <summary>One of nothing, from n2, with the cutover that the node knows.</summary>
    private static (Message Message, string File) Snapshot(TemporaryDirectory directory)
    {
        var leader = NodeIdentity.Of("n2").FullId;
        var file = directory.File(FsmSnapshot.FileName(9));
        using var rows = RowStore.Open(directory.File("fsm.db"));
        using var view = rows.OpenSnapshot();
        FsmSnapshotWriter.Write(file, new SnapshotHeader(0, RaftEnvelopeCutover: 1), view);
        return (new Message { Type = MessageType.InstallSnapshot, From = leader, To = 1, Term = 1, Snapshot = new SnapshotMetadata(9, 1, new ConfState([leader], [])) }, file);
    }

    /// <summary>Takes registrations, or refuses them.</summary>
    private sealed class Registry : EncryptionAdmin.EncryptionAdminBase
    {
        public bool IsWilling { get; set; }

        public List<uint> Epochs { get; } = [];

        public override Task<RegisterEncryptionWriterResponse> RegisterEncryptionWriter(RegisterEncryptionWriterRequest request, ServerCallContext context)
        {
            if (!IsWilling)
                throw new Grpc.Core.RpcException(new Status(StatusCode.FailedPrecondition, "not leader"));
            Epochs.Add(request.Writers.Single().LocalEpoch);
            return Task.FromResult(new RegisterEncryptionWriterResponse());
        }
    }
}
