using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>
/// An object that spans several of the node's 1 MiB chunks. To keep stores small it is written only once: when values
/// are encrypted, or late in a run in which they never are. A few reads follow.
/// </summary>
/// <param name="number">The number of its key; its second canary takes the next one.</param>
/// <param name="firstPartSize">The bytes before its second canary.</param>
/// <param name="isMultipart">Whether it is uploaded in two parts, and not put as a whole.</param>
internal sealed class LargeObject(WorkloadTools tools, int number, int firstPartSize, bool isMultipart)
{
    private const int MaxAttempts = 12;
    private const int ReadsPerWrite = 3;

    /// <summary>The number of history events between write attempts, so that one fault cannot exhaust them.</summary>
    private const int AttemptInterval = 200;

    /// <summary>The history index after which the object is written even if encryption is not yet enabled.</summary>
    private const int LatestStart = 10_000;

    private static readonly int EncryptedPhase = RolloutPhase.InOrder.IndexOf(Phase.Phase1);

    private long? _lastAttempt;
    private bool _isWriting;
    private bool _isWritten;
    private int _attempts;
    private int _readsDue;

    /// <summary>
    /// The object's key. It has no edge-case suffix, for compatibility with earlier releases' histories.
    /// </summary>
    public string Key { get; } = new KeySpace(tools.Keys.Letter).Name(number);

    public LargeBody Body { get; } = new(firstPartSize);

    public bool IsMultipart => isMultipart;

    public bool WasAttempted => _lastAttempt is not null;

    public Invocation Read => new(FunctionName.Read, Key, OperationValue.Nil);

    /// <summary>Whether the object is skipped because the plan avoids its commands.</summary>
    public bool IsOmitted { get; set; }

    /// <summary>Returns the object's write if it is due, a read once it is written, or otherwise null.</summary>
    public Invocation? TryGenerate(OperationSlot slot) => _isWritten ? Read : TryWrite(slot);

    /// <summary>
    /// Returns the object's write if it is due, or one of the few reads that follow it; otherwise null.
    /// </summary>
    public Invocation? TryNext(OperationSlot slot) => _readsDue > 0 ? Read : TryWrite(slot);

    public void Invoked(Invocation invocation, OperationSlot slot)
    {
        if (invocation.Function == FunctionName.Write)
            (_isWriting, _lastAttempt) = (true, slot.Index);
        else
            _readsDue--;
    }

    public void Completed(Invocation invocation, Completion completion)
    {
        if (invocation.Function != FunctionName.Write)
            return;
        _isWriting = false;
        _attempts += completion.Failure.IsUnsent() ? 0 : 1;
        if (completion.Type == OperationType.Ok)
            (_isWritten, _readsDue) = (true, ReadsPerWrite);
    }

    private Invocation? TryWrite(OperationSlot slot)
    {
        var hasWaited = _lastAttempt is not { } last || slot.Index >= last + AttemptInterval;
        var isDue = slot.IsCoolDown || (hasWaited && (slot.Phase >= EncryptedPhase || slot.Index >= LatestStart));
        return isDue && !IsOmitted && !_isWritten && !_isWriting && _attempts < MaxAttempts
            ? new Invocation(FunctionName.Write, Key, OperationValue.Of(tools.Value(slot, number) + tools.Value(slot, number + 1)))
            : null;
    }
}
