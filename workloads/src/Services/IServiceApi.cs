using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>A service at one node. It sends each request once, and returns errors as answers.</summary>
internal interface IServiceApi
{
    /// <summary>False once every further request would fail.</summary>
    bool IsUsable => true;

    Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken);
}
