using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// One execution of a racing pair on fresh keys: the setup, both requests at once, then verifying reads.
/// </summary>
/// <param name="group">The name of its keys, which is also the key of its operations.</param>
internal sealed class Round(string group, CollisionPair pair, NameSet names, CollisionTable table, WorkloadTools tools)
{
    private const int AwkwardValueOneIn = 4;
    private const int Abandoned = int.MaxValue / 2;

    /// <summary>The position in the sequence of setup requests, the pair (one stage) and reads.</summary>
    private int _stage;
    private int _open;
    private bool _hasReply;
    private string? _receipt;

    public string Group => group;

    public bool IsWaiting => _open > 0;

    public bool IsOver => _stage > pair.Setup.Length + pair.After.Length;

    /// <summary>The round's last successful verifying read, which can be repeated at the end of the run.</summary>
    public Invocation? LastRead { get; private set; }

    private bool IsAtPair => _stage == pair.Setup.Length;

    private CollisionStep Current =>
        _stage < pair.Setup.Length ? pair.Setup[_stage] : pair.After[_stage - pair.Setup.Length - 1];

    /// <summary>
    /// Returns the name of the group of racing requests that a key was created for; null for other keys.
    /// </summary>
    public static string? SubjectOf(string? key) =>
        key?.IndexOf('-', StringComparison.Ordinal) is > 0 and var at && !key.Contains('.', StringComparison.Ordinal)
            ? key[(at + 1)..]
            : null;

    public bool IsAdmitted(Func<RequestKind, bool> admits) =>
        IsAtPair ? admits(pair.First.Kind) && admits(pair.Second.Kind) : admits(Current.Kind);

    /// <summary>Creates the round's next operation, which the caller must send.</summary>
    public Invocation Send(OperationSlot slot)
    {
        if (!IsAtPair)
            return Send(Current, slot);
        var (first, second) = tools.Random.NextBoolean() ? (pair.First, pair.Second) : (pair.Second, pair.First);
        return Send(first, slot) with { Rival = other => Send(second, other) };
    }

    public void Completed(Invocation invocation, Completion completion)
    {
        var isOk = completion.Type == OperationType.Ok;
        if (isOk && invocation.Function == FunctionName.Read && _stage > pair.Setup.Length)
            LastRead = invocation;
        _hasReply |= isOk;
        if (--_open > 0)
            return;
        if (_stage >= pair.Setup.Length)
        {
            // The later requests need the queue, table or bucket that the pair was to create.
            _stage = _hasReply || !CollisionSubject.IsLifecycle(group) ? _stage + 1 : Abandoned;
            return;
        }

        _receipt ??= isOk ? table.FindReceipt(completion) : null;
        var lacksReceipt = _stage == pair.Setup.Length - 1 && _receipt is null
            && (pair.First.Request + pair.Second.Request).Contains("${receipt}", StringComparison.Ordinal);
        _stage = isOk && !lacksReceipt ? _stage + 1 : Abandoned;
    }

    private Invocation Send(CollisionStep step, OperationSlot slot)
    {
        _open++;
        var count = 0;
        return table.Create(group, step.Request, placeholder => placeholder switch
        {
            "group" => group,
            "key" => step.IsCrossed ? OtherKey() : Key(),
            "other" => step.IsCrossed ? Key() : OtherKey(),
            "a" => names.A,
            "b" => names.B,
            "c" => names.C,
            "value" when tools.Random.Next(AwkwardValueOneIn) == 0 => tools.Random.Pick(EdgeCases.Texts),
            "value" or "canary" => tools.Value(slot, count++),
            "id" => string.Create(CultureInfo.InvariantCulture, $"{slot.Index}-{count++}"),
            "size" => Math.Max(CanaryCodec.TextLength, tools.Random.Pick(EdgeCases.Sizes))
                .ToString(CultureInfo.InvariantCulture),
            "receipt" => _receipt!,
            _ => throw new ArgumentException($"a request has the unknown placeholder {placeholder}", nameof(step)),
        });
    }

    private string Key() => $"{group}.{names.A}";

    /// <summary>
    /// Names the pair's second key. A leading digit puts it in a different Raft group; an internal prefix makes it
    /// collide with a row of the first key.
    /// </summary>
    private string OtherKey() => pair.Subject.SpansGroups ? $"1:{group}.{names.B}"
        : names.Kinds.Contains(NameSet.Internal) ? names.A + Key()
        : $"{group}.{names.B}";
}
