using Elastickv.Jepsen.Checker.Consistency.Limits;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

internal static class Budgets
{
    /// <summary>A day by a clock that only the test moves.</summary>
    public static SearchBudget Of(long bytes = 1 << 30, FakeTimeProvider? clock = null) =>
        new(new SearchLimits(TimeSpan.FromDays(1), bytes), clock ?? new FakeTimeProvider(), CancellationToken.None);

    /// <summary>The time is up at that look at the clock.</summary>
    public static SearchBudget OfLooks(int looks) =>
        new(new SearchLimits(TimeSpan.FromTicks(looks), 1 << 30), new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromTicks(1) }, CancellationToken.None);

    /// <summary>Whether exactly as much memory was given back as was taken. Uses it all up.</summary>
    public static bool IsEven(SearchBudget budget) => budget.TryReserve(budget.Limits.MemoryBytes) && !budget.TryReserve(1);
}
