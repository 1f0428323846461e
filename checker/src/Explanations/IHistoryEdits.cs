using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The editing operations that history corrections need. See <see cref="HistoryEditor"/> for details.
/// </summary>
internal interface IHistoryEdits
{
    HashSet<long> Weakened { get; }

    Operation this[long index] { get; }

    void Replace(Operation corrected);

    void Add(Operation invocation, Operation completion);

    void Remove(Attempt attempt);

    void RemoveAdded(string? key, long after);

    bool Unacknowledge(string canary);

    void RepeatCanary(string canary, long invocation);
}
