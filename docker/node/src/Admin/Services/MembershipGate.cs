using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// Guards membership changes (H-08, spec §8.2, §5.4 e). After bootstrap, a new member must report encryption support
/// and is first registered under every key. Changes share a lock with key mutations, so the checks still hold at apply
/// time.
/// </summary>
internal sealed class MembershipGate(
    IConsensus consensus, IEncryptionState state, MutationGate gate, EntryProposer proposer, ICapabilityProbe probe)
{
    /// <summary>
    /// Whether a new member without a sidecar starts from a snapshot and uses it to choose an unused nonce epoch.
    /// </summary>
    public bool NewcomersChooseEpochs { get; set; }

    /// <summary>The group whose members change. The writer registry is in the default group's log.</summary>
    private IConsensus Group { get => field ?? consensus; init; }

    public MembershipGate ForGroup(IConsensus group) => new(consensus, state, gate, proposer, probe) { Group = group };

    /// <summary>Changes the membership without capability checks. Used for removals.</summary>
    public Task<ulong> ChangeAsync(MembershipChange change, CancellationToken cancellationToken) =>
        gate.RunExclusiveAsync(_ => Group.ChangeMembershipAsync(change, CancellationToken.None), cancellationToken);

    /// <summary>Adds or promotes a member.</summary>
    /// <exception cref="RpcException">
    /// FailedPrecondition with <c>ErrPeerNotEncryptionCapable</c>, <c>ErrPeerNotEncryptionRegistered</c>, <c>ErrCapabilityCheckFailed</c> or
    /// <c>ErrWriterUint16Collision</c>: nothing was proposed.
    /// </exception>
    public Task<ulong> AdmitAsync(MembershipChange change, CancellationToken cancellationToken) => gate.RunExclusiveAsync(
        async token =>
        {
            await Leadership.RequireAsync(Group, token);
            gate.RequireCurrentSidecar();
            if (state.HasSidecarPath && state.Find() is { IsBootstrapped: true } sidecar)
                await RegisterAsync(change.Member, sidecar, await Leadership.RequireAsync(consensus, token), token);
            return await Group.ChangeMembershipAsync(change, CancellationToken.None);
        },
        cancellationToken);

    private async Task RegisterAsync(GroupMember candidate, Sidecar sidecar, ulong term, CancellationToken cancellationToken)
    {
        CapabilityReport report = await AskAsync(candidate, cancellationToken);
        Registration[] wanted = [.. sidecar.Keys.Keys.Select(id => new Registration(id, report.FullNodeId, (ushort)report.LocalEpochsById.GetValueOrDefault(id)))];
        bool choosesLater = NewcomersChooseEpochs && !report.SidecarPresent;
        Registration[] missing = [.. wanted.Where(writer => !IsRegistered(writer, choosesLater))];
        foreach (Registration writer in missing)
            await proposer.ProposeAsync(RegistrationEntry.Encode(writer), ProposalKind.Admin, term);
    }

    private async Task<CapabilityReport> AskAsync(GroupMember candidate, CancellationToken cancellationToken)
    {
        CapabilityReport report;
        try
        {
            report = await probe.ProbeAsync(candidate.Address, cancellationToken);
        }
        catch (RpcException e)
        {
            throw Refuse(EncryptionError.CapabilityCheckFailed, $"{candidate.Id} at {candidate.Address}: {e.Message}");
        }

        if (report.FullNodeId != NodeIdentity.Of(candidate.Id).FullId)
            throw Refuse(EncryptionError.CapabilityCheckFailed, $"{candidate.Address} answers as another node, full_node_id={report.FullNodeId}");
        return report.EncryptionCapable ? report : throw Refuse(EncryptionError.PeerNotEncryptionCapable, candidate.Id);
    }

    /// <summary>
    /// Checks whether the writer is registered at its epoch. Throws on a node id collision, or on a lower epoch, which
    /// would reuse nonces.
    /// </summary>
    private bool IsRegistered(Registration writer, bool choosesEpochLater)
    {
        if (state.FindWriter(writer.DekId, writer.NodeId16) is not { } row)
            return false;
        if (row.FullNodeId != writer.FullNodeId)
            throw Refuse(EncryptionError.WriterUint16Collision, $"{writer.FullNodeId} and {row.FullNodeId}");
        if (choosesEpochLater)
            return true;
        return writer.LocalEpoch >= row.LastSeenEpoch
            ? writer.LocalEpoch == row.LastSeenEpoch
            : throw Refuse(
                EncryptionError.PeerNotEncryptionRegistered,
                $"it is at epoch {writer.LocalEpoch} under key_id {writer.DekId}, registered is {row.LastSeenEpoch}; run resync-sidecar on it first");
    }

    private static RpcException Refuse(EncryptionError error, string detail) =>
        new(RpcCode.FailedPrecondition, $"{EncryptionErrorText.Text(error)}: {detail}");
}
