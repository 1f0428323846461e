using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// The keys touched by operations that the model does not support. No violation can be proven on these keys, because
/// the effects are unknown. An unsupported operation without a key affects every key.
/// </summary>
internal sealed class UnknownCalls
{
    private readonly HashSet<string?> _keys = new(StringComparer.Ordinal);
    private Finding? _first;

    public bool IsEmpty => _first is null;

    public void Add(string? key, Finding reason)
    {
        _keys.Add(key);
        _first ??= reason;
    }

    public bool Affects(string? key) => !IsEmpty && (key is null || _keys.Contains(null) || _keys.Contains(key));

    /// <summary>
    /// Returns the calls on keys that no unsupported operation touched. Returns none if any call lacks a key.
    /// </summary>
    public CallTable Unaffected(CallTable table)
    {
        var rest = new CallTable();
        if (table.Any(call => call.Key is null))
            return rest;
        foreach (var call in table.Where(call => !Affects(call.Key)))
            rest.Add(call);
        return rest;
    }

    /// <summary>
    /// Extends the result for the checkable keys to the whole history. Because of the unsupported operations, the
    /// verdict is unknown unless it is invalid.
    /// </summary>
    public CheckResult Complete(CheckResult unaffected, long operations)
    {
        if (unaffected.Verdict == Verdict.Invalid)
            return unaffected with { Findings = unaffected.Findings.Add(_first!) };
        var looked = unaffected.Looked.SetItem("operations", operations);
        return new CheckResult(unaffected.Checker, Verdict.Unknown, [_first!], looked);
    }
}
