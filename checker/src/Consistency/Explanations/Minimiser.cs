namespace Elastickv.Jepsen.Checker.Consistency.Explanations;

/// <summary>
/// Shrinks a list while a predicate holds, by removing halves and then ever smaller chunks. Short lists are shrunk one
/// item at a time.
/// </summary>
internal static class Minimiser
{
    private const int Few = 16;

    /// <param name="parts">A list that satisfies the predicate. Earlier items are removed first.</param>
    /// <param name="isOver">Returns true to stop early.</param>
    public static List<T> Minimise<T>(List<T> parts, Func<List<T>, bool> holds, Func<bool> isOver)
    {
        for (var size = parts.Count <= Few ? Math.Min(1, parts.Count) : (parts.Count + 1) / 2; size > 0; size = size == 1 ? 0 : (size + 1) / 2)
        {
            for (var from = 0; from < parts.Count && !isOver();)
            {
                List<T> rest = [.. parts[..from], .. parts[Math.Min(from + size, parts.Count)..]];
                if (holds(rest))
                    parts = rest;
                else
                    from += size;
            }
        }

        return parts;
    }
}
