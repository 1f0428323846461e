using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>
/// Computes the range that a counter read may return. The lower bound sums definite increments and possible decrements;
/// the upper bound sums possible increments and definite decrements.
/// </summary>
internal sealed class CounterBounds(long initial = 0) : IOrigins
{
    private readonly SumBefore _certainlyAdded = new();
    private readonly SumBefore _possiblyAdded = new();
    private readonly SumBefore _certainlyTaken = new();
    private readonly SumBefore _possiblyTaken = new();

    public void Add(in Call call)
    {
        var amount = call.Function switch
        {
            FunctionName.Incr => 1,
            FunctionName.Add => call.Value.Integer ?? 0,
            _ => 0,
        };
        if (amount != 0)
            Add(call, amount, amount > 0 ? _certainlyAdded : _certainlyTaken, amount > 0 ? _possiblyAdded : _possiblyTaken);
    }

    public bool CanExplain(in Call call)
    {
        if (!call.IsRead && !(call.Function is FunctionName.Incr && call.Value.Integer is not null))
            return true;
        var (least, most) = Of(call);
        var seen = call.Value.Integer ?? 0;
        return seen >= least && seen <= most;
    }

    public long? FindShortfall(in Call call) =>
        Of(call).Least is var least && call.Value.Integer.GetValueOrDefault() < least ? least : null;

    /// <summary>Returns the inclusive bounds on the result of a read or increment.</summary>
    public (long Least, long Most) Of(in Call call)
    {
        var own = call.Function is FunctionName.Incr ? 1 : 0;
        return (
            initial + _certainlyAdded.At(call.Start) + _possiblyTaken.At(call.End) + own,
            initial + _possiblyAdded.At(call.End) + _certainlyTaken.At(call.Start));
    }

    private static void Add(in Call call, long amount, SumBefore certain, SumBefore possible)
    {
        possible.Add(call.Start, amount);
        if (call.IsOk)
            certain.Add(call.End, amount);
    }
}
