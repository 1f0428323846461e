using Elastickv.Proto;
using Grpc.Core;

namespace Elastickv.Node.Admin.Services;

/// <summary>The gRPC adapter of <see cref="RaftAdminService"/> and <see cref="MembershipMethods"/>.</summary>
internal sealed class RaftAdminCalls(RaftAdminService service, MembershipMethods membership) : RaftAdmin.RaftAdminBase
{
    public override Task<RaftAdminStatusResponse> Status(RaftAdminStatusRequest request, ServerCallContext context) =>
        service.StatusAsync(request, context.CancellationToken);

    public override Task<RaftAdminConfigurationResponse> Configuration(RaftAdminConfigurationRequest request, ServerCallContext context) =>
        service.ConfigurationAsync(request, context.CancellationToken);

    public override Task<RaftAdminTransferLeadershipResponse> TransferLeadership(RaftAdminTransferLeadershipRequest request, ServerCallContext context) =>
        service.TransferLeadershipAsync(request, context.CancellationToken);

    public override Task<RaftAdminConfigurationChangeResponse> AddVoter(RaftAdminAddVoterRequest request, ServerCallContext context) =>
        membership.AddVoterAsync(request, context.CancellationToken);

    public override Task<RaftAdminConfigurationChangeResponse> AddLearner(RaftAdminAddLearnerRequest request, ServerCallContext context) =>
        membership.AddLearnerAsync(request, context.CancellationToken);

    public override Task<RaftAdminConfigurationChangeResponse> PromoteLearner(RaftAdminPromoteLearnerRequest request, ServerCallContext context) =>
        membership.PromoteLearnerAsync(request, context.CancellationToken);

    public override Task<RaftAdminConfigurationChangeResponse> RemoveServer(RaftAdminRemoveServerRequest request, ServerCallContext context) =>
        membership.RemoveServerAsync(request, context.CancellationToken);
}
