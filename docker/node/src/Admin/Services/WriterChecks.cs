using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// Validates writer registrations before they are proposed (H-04). An epoch below the registered one would halt every
/// replica; one above the node's real epoch would later lock that node out.
/// </summary>
internal class WriterChecks(IConsensus consensus, IEncryptionState state)
{
    /// <exception cref="RpcException">FailedPrecondition: no member has this id.</exception>
    public GroupMember RequireMember(ulong fullNodeId) =>
        consensus.Status.Members.FirstOrDefault(member => NodeIdentity.Of(member.Id).FullId == fullNodeId)
        ?? throw Refusals.FailedPrecondition($"full_node_id {fullNodeId} is not a member of the group");

    /// <summary>Validates the proposer's registration in a rotation or cutover.</summary>
    /// <param name="sidecar">The applied state.</param>
    /// <param name="active">The key of the same purpose under which the proposer writes now.</param>
    public virtual void RequireProposer(Registration proposer, Sidecar sidecar, uint active)
    {
        RequireMember(proposer.FullNodeId);
        RequireEpoch(proposer, IsSelf(proposer) ? sidecar.Keys[active].LocalEpoch : RegisteredEpoch(active, proposer));
    }

    /// <summary>
    /// Requires a requested nonce epoch to lie between the writer's registered and actual epochs. For the local node,
    /// only its actual epoch is allowed. That node also registers itself without the mutation lock, and that entry
    /// could commit first.
    /// </summary>
    public virtual void RequireEpoch(Registration writer, int realEpoch)
    {
        if (state.FindWriter(writer.DekId, writer.NodeId16) is { } row && row.FullNodeId != writer.FullNodeId)
            throw new RpcException(RpcCode.FailedPrecondition, $"{EncryptionErrorText.Text(EncryptionError.WriterUint16Collision)}: {writer.FullNodeId} and {row.FullNodeId}");
        int lowest = IsSelf(writer) ? realEpoch : RegisteredEpoch(writer.DekId, writer);
        int highest = Math.Max(lowest, realEpoch);
        if (writer.LocalEpoch < lowest || writer.LocalEpoch > highest)
            throw Refuse(writer, lowest, highest);
    }

    /// <exception cref="RpcException">FailedPrecondition: two members would use the same nonces.</exception>
    public void RequireDistinctMembers()
    {
        var byNodeId = consensus.Status.Members.Select(member => member.Id)
            .Union(state.MembersOfOtherGroups, StringComparer.Ordinal)
            .GroupBy(id => NodeIdentity.Of(id).Id16);
        if (byNodeId.FirstOrDefault(same => same.Skip(1).Any()) is { } twins)
            throw Refusals.FailedPrecondition($"members {string.Join(" and ", twins)} share the same 16-bit node_id");
    }

    public bool IsSelf(Registration writer) => writer.FullNodeId == state.Identity.FullId;

    protected int RegisteredEpoch(uint dekId, Registration writer) =>
        state.FindWriter(dekId, writer.NodeId16) is { } row && row.FullNodeId == writer.FullNodeId ? row.LastSeenEpoch : 0;

    private static RpcException Refuse(Registration writer, int lowest, int highest) => Refusals.FailedPrecondition(
        $"epoch {writer.LocalEpoch} of full_node_id {writer.FullNodeId} under key_id {writer.DekId} cannot be right: it is at least {lowest} and at most {highest}");
}
