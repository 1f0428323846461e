using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.S3Model;

/// <summary>
/// An object that spans two of elastickv's 1 MiB chunks, in a group of its own. To keep stores small it is written
/// twice at most: at the start, and once values are encrypted.
/// </summary>
internal sealed class ChunkedObject(WorkloadTools tools)
{
    private const string Name = "/chunked";
    private const int Chunk = 1 << 20, Size = Chunk + 4096, Margin = 50;

    /// <summary>The number of this object's key group, above those of all other groups.</summary>
    private const int GroupNumber = 1_000_000;

    /// <summary>
    /// The minimum number of history events between write attempts, so that one fault cannot exhaust them.
    /// </summary>
    private const int AttemptInterval = 200;

    /// <summary>
    /// The number of indeterminate writes after which the object is not retried, since each may use storage. The limit
    /// doubles in the run's cool-down.
    /// </summary>
    private const int MaxUnknown = 4;

    private static readonly int EncryptedPhase = RolloutPhase.InOrder.IndexOf(Phase.Phase1);

    private OperationSlot? _attempt;
    private int? _writtenPhase;
    private bool _isWriting;
    private int _unknown;

    public string Group { get; } = tools.Keys.Name(GroupNumber);

    public bool IsWritten => _writtenPhase is not null;

    public static bool IsUsedBy(JsonObject parameters) =>
        $"{parameters["Key"]}".EndsWith(Name, StringComparison.Ordinal);

    public Request ReadWhole() => new("GetObject", new JsonObject { ["Key"] = Group + Name });

    /// <summary>Reads a range that crosses the border between the chunks.</summary>
    public Invocation ReadAcross()
    {
        var range = FormattableString.Invariant(
            $"bytes={Chunk - 1 - tools.Random.Next(Margin)}-{Chunk + tools.Random.Next(Margin)}");
        return ServiceSteps.Invoke(FunctionName.Read, Group, ReadWhole().With("Range", range));
    }

    public Invocation? TryWrite(OperationSlot slot)
    {
        var isWanted = !IsWritten || (_writtenPhase < EncryptedPhase && slot.Phase >= EncryptedPhase);
        var hasWaited = slot.IsCoolDown || _attempt is not { } last || slot.Index >= last.Index + AttemptInterval;
        if (!isWanted || !hasWaited || _isWriting || _unknown >= MaxUnknown * (slot.IsCoolDown ? 2 : 1))
            return null;
        var body = new JsonObject { ["Key"] = Group + Name, ["Body"] = tools.Value(slot, 0), ["Size"] = Size };
        return ServiceSteps.Invoke(ServiceHistory.Request, Group, new Request("PutObject", body));
    }

    public void Invoked(Invocation invocation, OperationSlot slot)
    {
        if (IsWrite(invocation))
            (_isWriting, _attempt) = (true, slot);
    }

    public void Completed(Invocation invocation, Completion completion)
    {
        if (!IsWrite(invocation))
            return;
        _isWriting = false;
        _unknown += completion.Type == OperationType.Info ? 1 : 0;
        if (completion.Type == OperationType.Ok)
            _writtenPhase = _attempt?.Phase;
    }

    private bool IsWrite(Invocation invocation) => invocation.Key == Group && invocation.Function != FunctionName.Read;
}
