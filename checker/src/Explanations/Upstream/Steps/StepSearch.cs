using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Matches client requests to commits by beam search, since log entries name no client. Each request is checked against
/// the state actually stored, so one wrong request does not invalidate later ones.
/// </summary>
internal sealed class StepSearch(KeyCommits commits, IReadOnlyList<ClientStep> steps)
{
    private const int MaxOrders = 48, MaxExtraCost = 64, Committed = -1;

    private readonly List<ClientStep> _open = [];
    private List<Order> _orders = [new(0, [], 0, [])];

    /// <summary>
    /// Finds the cheapest way to order the client requests' steps among the commits. Returns the placements that have a
    /// nonzero cost.
    /// </summary>
    public IEnumerable<StepPlacement> Run(CancellationToken cancellationToken)
    {
        var events = steps
            .Select(step =>
                (At: step.Call.IsOk && step.Turn > 0 ? step.Call.End : step.Call.Start, Ends: false, Step: step))
            .Concat(steps.Where(step => step.Call.IsOk).Select(step => (At: step.Call.End, Ends: true, Step: step)))
            .OrderBy(one => (one.At, one.Step.Turn, one.Ends));
        foreach (var (_, ends, step) in events)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (ends)
            {
                Complete(step);
                continue;
            }

            _open.Add(step);
            _orders = _orders.ConvertAll(order => order with { Since = order.Since.Add(order.Position) });
        }

        for (var position = _orders.Min(order => order.Position); position < commits.Count; position++)
            _orders = Prune(_orders.SelectMany(order => order.Position == position ? Advance(order) : [order]));
        return _orders[0].Placed.Reverse();
    }

    private static List<Order> Prune(IEnumerable<Order> orders)
    {
        var sorted = orders.OrderBy(order => order.Cost).ThenByDescending(order => order.Position).ToList();
        return
        [
            .. sorted.TakeWhile(order => order.Cost <= sorted[0].Cost + MaxExtraCost)
                .DistinctBy(order => (order.Position, string.Join(',', order.Since)))
                .Take(MaxOrders),
        ];
    }

    /// <summary>
    /// Advances each candidate ordering of requests and commits until the completed request step has taken effect.
    /// </summary>
    private void Complete(ClientStep step)
    {
        var (slot, limit) = (_open.IndexOf(step), commits.CountBefore(step.Call.CompleteIndex));
        var done = new List<Order>();
        for (var (waiting, isFirst) = (_orders, true); waiting.Count > 0; isFirst = false)
        {
            var next = new List<Order>();
            foreach (var order in waiting)
            {
                if (order.Since[slot] == Committed)
                {
                    done.Add(order);
                    continue;
                }

                var (best, at) = Enumerable.Range(order.Since[slot], order.Position - order.Since[slot] + 1)
                    .Select(position => (Placement: commits.PlaceBefore(step, position), position))
                    .MinBy(one => one.Placement.Cost);
                if (isFirst || at == order.Position)
                    done.Add(order.With(best));
                if (order.Position < limit && (best.Cost > 0 || !step.IsReadOnly))
                    next.AddRange(Advance(order));
            }

            var most = done.Min(order => order.Cost) + MaxExtraCost;
            waiting = Prune(next.Where(order => order.Cost <= most));
        }

        _open.RemoveAt(slot);
        _orders = Prune(done.Select(order => order with { Since = order.Since.RemoveAt(slot) }));
    }

    /// <summary>
    /// Extends an ordering by the next commit. Returns one candidate per pending request that could have made the
    /// commit, and one that leaves it unmatched.
    /// </summary>
    private IEnumerable<Order> Advance(Order order)
    {
        var next = order with { Position = order.Position + 1 };
        yield return next.With(commits.PlaceUnrequested(order.Position));
        foreach (var (slot, step) in _open.Index())
        {
            if (order.Since[slot] != Committed && commits.PlaceAt(step, order.Position) is { } placement)
                yield return next.With(placement) with { Since = order.Since.SetItem(slot, Committed) };
        }
    }

    /// <param name="Position">How many commits it has passed.</param>
    /// <param name="Since">For each open step, the position at which it began, unless it has committed.</param>
    /// <param name="Cost">The sum of its placements.</param>
    /// <param name="Placed">The placements that have a cost.</param>
    private sealed record Order(int Position, ImmutableArray<int> Since, int Cost, ImmutableStack<StepPlacement> Placed)
    {
        public Order With(StepPlacement placement) =>
            placement.Cost == 0 ? this : this with { Cost = Cost + placement.Cost, Placed = Placed.Push(placement) };
    }
}
