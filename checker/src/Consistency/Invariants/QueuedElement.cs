namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>The enqueues and dequeues of one value, as call numbers.</summary>
internal sealed class QueuedElement
{
    public List<int> Acknowledged { get; } = [];

    /// <summary>The start positions of the enqueues that did not fail, ascending.</summary>
    public List<int> Begun { get; } = [];

    /// <summary>The call numbers of the enqueues that did not fail.</summary>
    public List<int> PutBy { get; } = [];

    /// <summary>The number of enqueues that did not fail.</summary>
    public int Attempts => Begun.Count;

    /// <summary>The dequeues and drains that returned the value.</summary>
    public List<int> TakenBy { get; } = [];
}
