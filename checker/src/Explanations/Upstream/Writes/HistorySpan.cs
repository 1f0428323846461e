using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>The time between two events of the history, by their indices.</summary>
internal readonly record struct HistorySpan(long After, long Before)
{
    public static HistorySpan Of(Attempt attempt) => new(attempt.Invocation.Index, attempt.Completion.Index);

    public bool Overlaps(Attempt attempt) => attempt.Invocation.Index < Before && attempt.Completion.Index > After;
}
