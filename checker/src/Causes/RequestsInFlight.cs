using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Names the requests that a node was serving when it crashed. The one present in most crashes is the suspect.</summary>
internal static class RequestsInFlight
{
    private const int MaxKinds = 5;

    /// <summary>Clients see a connection close this many nanoseconds before or after the suite notices the exit.</summary>
    private const long Margin = 1_000_000_000;

    public static ImmutableArray<string> Of(History history, Func<Operation, string> nameOf, List<Clue> crashes)
    {
        if (crashes.Count == 0)
            return [];
        var cut =
            from operation in history.Where(IsUnanswered)
            let crash = crashes.Where(crash => crash.Node == operation.Node).MinBy(crash => Distance(crash, operation))
            where crash is not null && Distance(crash, operation) <= Margin
            group crash by nameOf(RequestKind.FindInvocation(history, operation)) into kind
            let count = kind.Distinct().Count()
            orderby count descending
            select crashes.Count == 1
                ? kind.Key
                : string.Create(CultureInfo.InvariantCulture, $"{kind.Key} in {count} of {crashes.Count} crashes");
        return [.. cut.Take(MaxKinds)];
    }

    private static long Distance(Clue crash, Operation operation) =>
        crash.Time is { } time ? Math.Abs(time - operation.Time) : long.MaxValue;

    private static bool IsUnanswered(Operation operation) => operation.Failure.IsUnanswered();
}
