using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

internal sealed class Observations
{
    /// <summary>The maximum number of violations reported. Further ones are only counted.</summary>
    private const int MaxFindings = 100;

    private readonly ImmutableArray<Finding>.Builder _violations = ImmutableArray.CreateBuilder<Finding>();
    private readonly SortedDictionary<string, long> _counts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _lastOfKind = new(StringComparer.Ordinal);
    private Finding? _inconclusive;
    private Call[] _proof = [];

    /// <summary>The number of observations checked. With none, the history cannot be called valid.</summary>
    public long Reads { get; set; }

    public bool HasViolations => _violations.Count > 0;

    /// <summary>The keys on which no violation is provable, because an unsupported operation may explain it.</summary>
    public UnknownCalls Unknown { get; } = new();

    /// <summary>The consistency model inferred from the history; null if the requested model applies.</summary>
    public string? Consistency { get; set; }

    public void Count(string name, long by = 1) => _counts[name] = _counts.GetValueOrDefault(name) + by;

    /// <summary>Records a violation with the calls that prove it. The last call supplies the key and node.</summary>
    public void Violation(string kind, string message, params ReadOnlySpan<Call> calls)
    {
        Count(kind);
        if (_violations.Count == MaxFindings)
        {
            _violations[^1] = _violations[^1] with { IsRemainder = true };
            var like = _lastOfKind.GetValueOrDefault(kind, MaxFindings - 1);
            _violations[like] = _violations[like] with { Weight = _violations[like].Weight + 1 };
            return;
        }

        if (_violations.Count == 0)
            _proof = calls.ToArray();
        _lastOfKind[kind] = _violations.Count;
        _violations.Add(new Finding(kind, message)
        {
            Key = calls.IsEmpty ? null : calls[^1].Key,
            Node = calls.IsEmpty ? null : calls[^1].Node,
            Operations = IndicesOf(calls),
        });
    }

    /// <summary>Records an inconclusive finding, which prevents a valid verdict. Only the first is kept.</summary>
    public void Inconclusive(string kind, string message) => _inconclusive ??= new Finding(kind, message) { IsDoubt = true };

    /// <summary>
    /// Records an unsupported operation as inconclusive. Unless it failed, violations on its key become unprovable.
    /// </summary>
    public void NotInModel(in Call call, string message)
    {
        if (call.Outcome == OperationType.Fail)
            Inconclusive(HistoryKinds.NotInModel, message);
        else
            Unprovable(call.Key, HistoryKinds.NotInModel, message);
    }

    /// <summary>Records an inconclusive finding that makes a key neither valid nor invalid.</summary>
    public void Unprovable(string? key, string kind, string message)
    {
        Inconclusive(kind, message);
        Unknown.Add(key, new Finding(kind, message) { IsDoubt = true });
    }

    public CheckResult ToResult(string name, long operations)
    {
        if (Reads == 0)
            Inconclusive(CoverageKinds.NoReads, "No read completed, so there is nothing to check.");
        var verdict = _violations.Count > 0 ? Verdict.Invalid : _inconclusive is null ? Verdict.Valid : Verdict.Unknown;
        _counts["operations"] = operations;
        _counts["reads"] = Reads;
        ImmutableArray<Finding> doubts = _inconclusive is null ? [] : [_inconclusive];
        return new CheckResult(name, verdict, [.. _violations, .. doubts], _counts.ToImmutableSortedDictionary(StringComparer.Ordinal))
        {
            Explanation = _proof.Length == 0 ? null : ViolationExplanation.Of(_violations[0], _proof),
            NotTested = _counts.TryGetValue(DecidedShare.SkippedReads, out var skipped)
                ? [new(UntestedReason.NotApplicable, $"{name} after a clock fault", DescribeSkipped(skipped))]
                : [],
        };
    }

    private string DescribeSkipped(long skipped) =>
        FormattableString.Invariant($"deadlines were not checked in {skipped:N0} of {skipped + Reads:N0} reads");

    private static ImmutableArray<long> IndicesOf(ReadOnlySpan<Call> calls)
    {
        var indices = new SortedSet<long>();
        foreach (ref readonly var call in calls)
            indices.Add(call.Index);
        return [.. indices];
    }
}
