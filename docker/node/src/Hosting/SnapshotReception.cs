using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Hosting;

/// <summary>
/// Verifies a received snapshot and passes it to the Raft loop. If the sidecar is stale, also fetches the leader's key
/// state, and rejects the snapshot if that fails.
/// </summary>
/// <param name="receive">Queues the snapshot; returns false if it is dropped.</param>
internal sealed class SnapshotReception(Func<LoopInput.SnapshotArrived, bool> receive, NodeCipher? cipher, Members members, RpcClient rpc, NodeSeams seams)
{
    private static readonly TimeSpan AskLimit = TimeSpan.FromSeconds(5);

    /// <summary>Decides from its sender's address whether a snapshot may be installed now; null admits all.</summary>
    public Func<string, CancellationToken, Task<bool>>? Admit { get; init; } =
        cipher is null ? null : new SnapshotAdmission(cipher, rpc).AdmitAsync;

    /// <returns>Whether the loop took ownership of the file.</returns>
    /// <exception cref="InvalidDataException">The snapshot is incomplete or corrupt.</exception>
    public async Task<bool> AcceptAsync(Message message, string file, CancellationToken cancellationToken)
    {
        var snapshot = Verify(message, file);
        if (!await LearnMembersAsync(message, cancellationToken))
            return false;
        if (Admit is not null && (members.AddressOf(message.From) is not { } leader || !await Admit(leader, cancellationToken)))
            return false;
        SidecarStateReport? sidecar = null;
        if (cipher is not null && seams.Snapshots.Judge(snapshot, cipher) is not null)
        {
            sidecar = await AskAsync(message.From, cancellationToken);
            if (sidecar is null)
                return false;
        }

        return receive(new LoopInput.SnapshotArrived(message, file, sidecar));
    }

    /// <summary>
    /// Fetches unknown members' names and addresses from the leader, since snapshots hold only numeric ids.
    /// </summary>
    private async Task<bool> LearnMembersAsync(Message message, CancellationToken cancellationToken)
    {
        var membership = message.Snapshot!.ConfState;
        if (membership.Voters.Concat(membership.Learners).All(number => members.AddressOf(number) is not null))
            return true;
        if (members.AddressOf(message.From) is not { } leader)
            return false;
        try
        {
            var configuration = await rpc.CallAsync(
                leader, (calls, options) => new RaftAdmin.RaftAdminClient(calls).ConfigurationAsync(new RaftAdminConfigurationRequest(), options), AskLimit, cancellationToken);
            foreach (var member in configuration.Servers.Where(member => member.Address.Length > 0))
                members.Learn(new GroupMember(member.Id, member.Address, member.Suffrage == "learner"));
            return true;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private static FsmSnapshot Verify(Message message, string file)
    {
        try
        {
            return FsmSnapshotReader.Open(file);
        }
        catch (SnapshotException e)
        {
            throw new InvalidDataException($"snapshot {message.Snapshot!.Index}: {e.Message}", e);
        }
    }

    private async Task<SidecarStateReport?> AskAsync(ulong leader, CancellationToken cancellationToken)
    {
        if (members.Find(leader) is not { } member)
            return null;
        try
        {
            return await new EncryptionAdminClient(rpc, member.Address, AskLimit).GetSidecarStateAsync(cancellationToken);
        }
        catch (RpcException)
        {
            return null;
        }
    }
}
