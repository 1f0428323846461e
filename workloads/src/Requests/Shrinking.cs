namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Delta debugging for a list of requests.</summary>
internal static class Shrinking
{
    /// <summary>
    /// Yields predicates for the positions to keep, removing halves, quarters and so on from the end. Single removals
    /// repeat until none succeeds.
    /// </summary>
    /// <param name="count">How many requests are left. The caller shortens its list whenever a try succeeds.</param>
    public static IEnumerable<Predicate<int>> ListTries(Func<int> count)
    {
        for (var (size, before) = (count(), 0); size > 1 || count() != before;)
        {
            (size, before) = ((size + 1) / 2, count());
            for (var end = before; end > 0; end -= size)
            {
                var (from, to) = (end - size, end);
                yield return at => at < from || at >= to;
            }
        }
    }
}
