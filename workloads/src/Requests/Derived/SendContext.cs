namespace Elastickv.Jepsen.Workloads.Requests.Derived;

/// <summary>
/// The cluster topology and the enclosing transaction or script in which a generated request is sent.
/// </summary>
/// <param name="Inside">The <see cref="Request.Inside"/> of the request.</param>
/// <param name="IsBatch">Whether the last write before, a repetition and the reads share its transaction.</param>
internal sealed record SendContext(Route Route, string? Inside = null, bool IsBatch = false)
{
    public static readonly IReadOnlyList<SendContext> All =
    [
        new(Route.Direct),
        new(Route.Direct, Request.Multi),
        new(Route.Direct, Request.Script),
        new(Route.Direct, Request.Multi, IsBatch: true),
        new(Route.Direct, Request.Script, IsBatch: true),
        new(Route.Follower),
        new(Route.OwnKeys),
    ];

    public bool Allows(RequestTable table, Request row) =>
        Inside is null || table.Has(Inside == Request.Multi ? "multi" : "script", row.Operation);

    public RequestSequence Arrange(RequestTable table, List<Request> setup, Request row, List<Request> reads)
    {
        List<Request> shared = IsBatch ? [.. setup.TakeLast(1), row, row, .. reads.Where(Fits)] : [row];
        var wrapped = shared.Select(one => Fits(one) ? one with { Inside = Inside } : one);
        return new(table, [.. setup.SkipLast(IsBatch ? 1 : 0), .. wrapped, .. reads])
        {
            FinalReads = [.. reads],
            Route = Route,
            IsDerived = true,
        };

        bool Fits(Request one) => Allows(table, one);
    }
}
