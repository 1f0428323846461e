using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>
/// Fetches and joins all pages of a listing, so that the result can be checked like an unpaged reply. No other client
/// may change the data meanwhile.
/// </summary>
/// <param name="Limit">The request's member for the size of a page.</param>
/// <param name="Start">The request's member for where a page begins.</param>
/// <param name="Next">The reply's member for where the next page begins.</param>
/// <param name="Items">The reply's list.</param>
internal sealed record Paging(string Limit, string Start, string Next, string Items)
{
    /// <summary>The request member that enables paging and sets the page size.</summary>
    public const string PageSize = "PageSize";

    /// <summary>
    /// The maximum pages fetched, far more than one client's own data needs. A listing that loops stops here and shows
    /// duplicate items.
    /// </summary>
    private const int MaxPages = 12;

    public async Task<ServiceAnswer> AskAsync(Request request, Func<Request, Task<ServiceAnswer>> ask)
    {
        if (request.ParseJson()[PageSize] is not { } size)
            return await ask(request);
        request = request.With(PageSize, value: null).With(Limit, size);
        var items = new JsonArray();
        for (var page = 1; ; page++)
        {
            var answer = await ask(request);
            if (answer.Reply is not { } reply || reply.ContainsKey(ServiceHistory.ErrorMember))
                return answer;
            foreach (var item in reply[Items] as JsonArray ?? [])
                items.Add(item?.DeepClone());
            if (reply[Next] is not { } next || page == MaxPages)
            {
                reply.Remove("Count");
                reply.Remove("ScannedCount");
                reply[Items] = items;
                return answer;
            }

            request = request.With(Start, next);
        }
    }
}
