using Elastickv.Node.Admin.Services;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using ChangeResponse = Elastickv.Proto.RaftAdminConfigurationChangeResponse;
using ServerCallContext = Grpc.Core.ServerCallContext;

namespace Elastickv.Node.Admin.Upstream;

/// <summary>RaftAdmin as the real elastickv serves it: its states, its preconditions and its errors.</summary>
internal sealed class UpstreamRaftCalls(IConsensus consensus, MembershipGate gate, MemberProbe probe, TimeProvider time)
    : RaftAdmin.RaftAdminBase
{
    private const string NotLeader = "etcd raft engine is not leader";
    private const string ChangePending = "etcd raft membership change blocked by pending config change";

    private static readonly TimeSpan StatusPoll = TimeSpan.FromMilliseconds(2);

    private readonly RaftAdminService _service = new(consensus);

    public override async Task<RaftAdminStatusResponse> Status(
        RaftAdminStatusRequest request, ServerCallContext context)
    {
        var response = await _service.StatusAsync(request, context.CancellationToken);
        var status = consensus.Status;
        if (!status.Members.IsEmpty && Find(status, status.LocalId) is null)
            response.State = RaftAdminState.Shutdown;
        if (response.LeaderId.Length == 0)
            response.LastContactNanos = -1;
        return response;
    }

    public override Task<RaftAdminConfigurationResponse> Configuration(
        RaftAdminConfigurationRequest request, ServerCallContext context) =>
        _service.ConfigurationAsync(request, context.CancellationToken);

    public override Task<ChangeResponse> AddVoter(RaftAdminAddVoterRequest request, ServerCallContext context) =>
        AddAsync(new GroupMember(request.Id, request.Address, IsLearner: false), request.PreviousIndex, context);

    public override Task<ChangeResponse> AddLearner(RaftAdminAddLearnerRequest request, ServerCallContext context) =>
        AddAsync(new GroupMember(request.Id, request.Address, IsLearner: true), request.PreviousIndex, context);

    public override async Task<ChangeResponse> PromoteLearner(
        RaftAdminPromoteLearnerRequest request, ServerCallContext context)
    {
        var address = Find(consensus.Status, RequireId(request.Id))?.Address
            ?? throw Refuse("promotion capability check requires a configured member address");
        await probe.AskAsync(address, context.CancellationToken);
        if (request is { MinAppliedIndex: 0, SkipMinAppliedCheck: false })
            throw Refuse("etcd raft promote-learner requires min_applied_index>0 unless skip_min_applied_check is set");
        var member = RequireMember(request.Id, request.PreviousIndex);
        if (!member.IsLearner)
            throw Refuse($"id=\"{request.Id}\": etcd raft promote-learner target is not a learner");

        // Even a caller that skips the check gets no voter that lacks what is committed.
        var status = consensus.Status;
        var least = Math.Max(
            request.MinAppliedIndex == 0 ? status.CommitIndex : request.MinAppliedIndex, status.ConfigurationIndex);
        var change = new MembershipChange(ConfChangeType.AddVoter, member, request.PreviousIndex, least);
        return await ChangeAsync(gate.AdmitAsync, change, context.CancellationToken);
    }

    public override Task<ChangeResponse> RemoveServer(RaftAdminRemoveServerRequest request, ServerCallContext context)
    {
        var member = RequireMember(RequireId(request.Id), request.PreviousIndex) with { Address = "" };
        var change = new MembershipChange(ConfChangeType.Remove, member, request.PreviousIndex);
        return ChangeAsync(gate.ChangeAsync, change, context.CancellationToken);
    }

    public override async Task<RaftAdminTransferLeadershipResponse> TransferLeadership(
        RaftAdminTransferLeadershipRequest request, ServerCallContext context)
    {
        const string MustLead = "etcd raft leadership transfer requires the local node to be leader";
        var status = consensus.Status;
        var target = TransferTarget(request, status);
        if (!status.IsLeader)
            throw Refuse(MustLead);
        if (target is { IsLearner: true })
        {
            throw Refuse(
                $"target id={NodeIdentity.Of(target.Id).FullId} addr={target.Address}: "
                + "etcd raft leadership transfer was rejected by raft (target is not a voter)");
        }

        try
        {
            await consensus.TransferLeadershipAsync(target?.Id, context.CancellationToken);
            return new RaftAdminTransferLeadershipResponse();
        }
        catch (Exception e) when (e is NotLeaderException or TransferAbortedException or ArgumentException)
        {
            throw Refuse(e switch
            {
                NotLeaderException => MustLead,
                ArgumentException => "etcd raft leadership transfer target is not available",
                _ => e.Message,
            });
        }
    }

    private static GroupMember? TransferTarget(RaftAdminTransferLeadershipRequest request, GroupStatus status)
    {
        if (request.TargetId.Length == 0 && request.TargetAddress.Length == 0)
            return null;
        if (request.TargetId.Length == 0 || request.TargetAddress.Length == 0)
            throw new RpcException(RpcCode.InvalidArgument, "target_id and target_address must be provided together");
        return Find(status, request.TargetId) is { } member && member.Address == request.TargetAddress
            ? member
            : throw NotConfigured(request.TargetId);
    }

    private static GroupMember? Find(GroupStatus status, string id) =>
        status.Members.FirstOrDefault(member => member.Id == id);

    private static string RequireId(string id) =>
        id.Length > 0 ? id : throw new RpcException(RpcCode.InvalidArgument, "id is required");

    private static RpcException NotConfigured(string id) => Refuse($"id=\"{id}\": etcd raft peer is not configured");

    private static RpcException Refuse(string message) => new(RpcCode.FailedPrecondition, message);

    /// <summary>Adds a member. Adding a voter as a learner demotes it; an identical member is a no-op.</summary>
    private async Task<ChangeResponse> AddAsync(GroupMember newcomer, ulong previousIndex, ServerCallContext context)
    {
        if (newcomer.Id.Length == 0 || newcomer.Address.Length == 0)
            throw new RpcException(RpcCode.InvalidArgument, "id and address are required");
        MembershipMethods.Newcomer(newcomer.Id, newcomer.Address);
        await probe.RequireNewcomerAsync(newcomer, context.CancellationToken);
        var status = RequireLeader(previousIndex);
        if (Find(status, newcomer.Id) == newcomer)
            return new ChangeResponse { Index = status.ConfigurationIndex };
        var type = newcomer.IsLearner ? ConfChangeType.AddLearner : ConfChangeType.AddVoter;
        return await ChangeAsync(
            gate.AdmitAsync, new MembershipChange(type, newcomer, previousIndex), context.CancellationToken);
    }

    private GroupMember RequireMember(string id, ulong previousIndex) =>
        Find(RequireLeader(previousIndex), id) ?? throw NotConfigured(id);

    private GroupStatus RequireLeader(ulong previousIndex)
    {
        var status = consensus.Status;
        if (!status.IsLeader)
            throw Refuse(NotLeader);
        return previousIndex == 0 || previousIndex == status.ConfigurationIndex
            ? status
            : throw Refuse(
                $"got {previousIndex} want {status.ConfigurationIndex}: etcd raft configuration index does not match");
    }

    private async Task<ChangeResponse> ChangeAsync(
        Func<MembershipChange, CancellationToken, Task<ulong>> make, MembershipChange change,
        CancellationToken cancellationToken)
    {
        try
        {
            var index = await make(change, cancellationToken);

            // The status shows the change only after the snapshot for a newcomer.
            while (consensus.Status is { Role: not "shutdown" } status && status.ConfigurationIndex < index)
                await Task.Delay(StatusPoll, time, cancellationToken);
            return new ChangeResponse { Index = index };
        }
        catch (MembershipRefusedException e) when (e.Replicated is { } match)
        {
            throw Refuse(
                $"id=\"{change.Member.Id}\" match={match} want>={change.LeastReplicated}: "
                + "etcd raft promote-learner target has not caught up to min_applied_index");
        }
        catch (Exception e) when (e is NotLeaderException or MembershipRefusedException)
        {
            throw Refuse(e is MembershipRefusedException { IsBusy: true } ? ChangePending : e.Message);
        }
    }
}
