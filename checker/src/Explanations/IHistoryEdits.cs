using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>What corrections need of the history's editor, which documents these members.</summary>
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
