using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>A client for one node's AWS API. It never retries, and returns errors instead of throwing them.</summary>
internal interface IServiceApi
{
    bool IsUsable => true;

    Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken);
}
