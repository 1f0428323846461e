using System.Net;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Harness.Clusters.Admin;

/// <summary>
/// A client for one node's <c>RaftAdmin</c> service. Methods throw <see cref="GrpcException"/> for any status but OK.
/// Peer addresses in responses are per-node proxy addresses, so identify nodes by id.
/// </summary>
internal sealed class RaftAdmin(GrpcClient client)
{
    public RaftAdmin(IPEndPoint node)
        : this(new GrpcClient(node))
    {
    }

    /// <summary>Gets the node's role, term, known leader and log indexes.</summary>
    public Task<RaftAdminStatusResponse> StatusAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        CallAsync("Status", new RaftAdminStatusRequest(), RaftAdminStatusResponse.Parser, limit, cancellationToken);

    /// <summary>Gets the membership configuration that the node has applied.</summary>
    public Task<RaftAdminConfigurationResponse> ConfigurationAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        CallAsync("Configuration", new RaftAdminConfigurationRequest(), RaftAdminConfigurationResponse.Parser, limit, cancellationToken);

    /// <summary>Asks the leader to hand over to <paramref name="targetId"/>, or to the most advanced voter if that is empty.</summary>
    public Task<RaftAdminTransferLeadershipResponse> TransferLeadershipAsync(
        string targetId, string targetAddress, TimeSpan limit, CancellationToken cancellationToken) =>
        CallAsync(
            "TransferLeadership",
            new RaftAdminTransferLeadershipRequest { TargetId = targetId, TargetAddress = targetAddress },
            RaftAdminTransferLeadershipResponse.Parser,
            limit,
            cancellationToken);

    /// <summary>Adds a learner, which the other members reach at <paramref name="address"/>.</summary>
    public Task<RaftAdminConfigurationChangeResponse> AddLearnerAsync(string id, string address, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeAsync("AddLearner", new RaftAdminAddLearnerRequest { Id = id, Address = address }, limit, cancellationToken);

    public Task<RaftAdminConfigurationChangeResponse> AddVoterAsync(string id, string address, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeAsync("AddVoter", new RaftAdminAddVoterRequest { Id = id, Address = address }, limit, cancellationToken);

    /// <summary>Promotes a learner to voter if it has reached log index <paramref name="least"/>.</summary>
    public Task<RaftAdminConfigurationChangeResponse> PromoteLearnerAsync(string id, ulong least, TimeSpan limit, CancellationToken cancellationToken) =>
        PromoteLearnerAsync(new() { Id = id, MinAppliedIndex = least }, limit, cancellationToken);

    public Task<RaftAdminConfigurationChangeResponse> PromoteLearnerAsync(
        RaftAdminPromoteLearnerRequest request, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeAsync("PromoteLearner", request, limit, cancellationToken);

    public Task<RaftAdminConfigurationChangeResponse> RemoveServerAsync(string id, TimeSpan limit, CancellationToken cancellationToken) =>
        ChangeAsync("RemoveServer", new RaftAdminRemoveServerRequest { Id = id }, limit, cancellationToken);

    private Task<RaftAdminConfigurationChangeResponse> ChangeAsync(string method, IMessage request, TimeSpan limit, CancellationToken cancellationToken) =>
        CallAsync(method, request, RaftAdminConfigurationChangeResponse.Parser, limit, cancellationToken);

    private Task<TResponse> CallAsync<TResponse>(
        string method, IMessage request, MessageParser<TResponse> parser, TimeSpan limit, CancellationToken cancellationToken)
        where TResponse : class, IMessage<TResponse> =>
        client.CallAsync($"/RaftAdmin/{method}", request, parser, limit, cancellationToken);
}
