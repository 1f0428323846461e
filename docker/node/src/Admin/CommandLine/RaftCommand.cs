using Elastickv.Node.Configuration;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Grpc.Core;

namespace Elastickv.Node.Admin.CommandLine;

/// <summary><c>admin raft</c>: some commands of elastickv's <c>raftadmin</c>, with its arguments.</summary>
internal static class RaftCommand
{
    public const string Usage = "Usage of elastickv-node admin raft: ADDRESS state | add_learner ID ADDRESS | "
        + "remove_server ID | leadership_transfer_to_server ID ADDRESS";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public static async Task RunAsync(RpcClient rpc, string[] arguments, TextWriter output)
    {
        switch (arguments)
        {
            case [_, "state"]:
                var status = await CallAsync((raft, options) => raft.StatusAsync(new(), options));
                await output.WriteLineAsync($"state: {status.State.ToString().ToUpperInvariant()}");
                break;
            case [_, "add_learner", var id, var address]:
                await CallAsync((raft, options) => raft.AddLearnerAsync(new() { Id = id, Address = address }, options));
                break;
            case [_, "remove_server", var id]:
                await CallAsync((raft, options) => raft.RemoveServerAsync(new() { Id = id }, options));
                break;
            case [_, "leadership_transfer_to_server", var id, var address]:
                await CallAsync((raft, options) =>
                    raft.TransferLeadershipAsync(new() { TargetId = id, TargetAddress = address }, options));
                break;
            default:
                throw new UsageException("admin raft: want an address and a command");
        }

        Task<T> CallAsync<T>(Func<RaftAdmin.RaftAdminClient, CallOptions, AsyncUnaryCall<T>> call) => rpc.CallAsync(
            arguments[0], (calls, options) => call(new(calls), options), Timeout, CancellationToken.None);
    }
}
