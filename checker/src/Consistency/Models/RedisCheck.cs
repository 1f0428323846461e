using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Checks a history's replies against a model of Redis.</summary>
internal sealed class RedisCheck(CheckRequest request)
    : SpecificationCheck<Keyspace>(RedisHistory.ModelName, "Redis", Keyspace.Empty, request)
{
    protected override List<SharedCall<Keyspace>> CompareOrShare(CallTable table, CancellationToken cancellationToken)
    {
        var shared = new List<SharedCall<Keyspace>>();
        foreach (var group in RedisGroups.Split([.. table.Select(call => RedisCall.Parse(call, ClocksUntil))]))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var calls = group.Where(call => call.Matters).ToList();
            var isSequential = group.DistinctBy(call => call.Call.Process).Count() == 1
                && calls.SkipLast(1).All(call => call.Call.IsOk);
            if (!CanCheck(group.Key, calls, isSequential) || !calls.Exists(call => call.Call.IsOk))
                continue;
            var isTimed = calls.SelectMany(call => call.Commands).Any(command => command.MaySetExpiry);
            if (isSequential)
                Compare(group.Key, calls);
            else
                shared.AddRange(calls.Select(call => Share(call, group.Key, isTimed)));
        }

        return shared;
    }

    /// <summary>
    /// Converts a call for the linearizability search, with a display value such as <c>GET [k -> v]</c>. If keys can
    /// expire, the value is made unique, because equal calls at different times are not interchangeable.
    /// </summary>
    private static SharedCall<Keyspace> Share(RedisCall call, string group, bool isTimed)
    {
        var function = call.IsTransaction ? call.Call.Function.ToUpperInvariant() : call.Steps[0].Command.Name;
        var parts = call.IsTransaction
            ? call.Steps.Select(step => OperationValue.Of([.. Show(step, skip: 0)]))
            : Show(call.Steps[0], skip: 1);
        if (isTimed)
            parts = parts.Append(OperationValue.Of(FormattableString.Invariant($"@{call.Call.Index}")));
        return new SharedCall<Keyspace>(
            call.Call with { Function = function, Value = OperationValue.Of([.. parts]), Key = group },
            [.. call.Steps.Select((_, at) => new CommandStep(call, at) { IsShared = true })]);

        IEnumerable<OperationValue> Show(RedisStep step, int skip) => step.Command.Words.Skip(skip)
            .Append(call.Call.IsOk ? "->" : "->?")
            .Select(word => OperationValue.Of(word))
            .Concat(call.Call.IsOk ? [step.Reply] : []);
    }

    /// <summary>
    /// Reports unsupported operations, and returns whether the group can still be checked. Only a sequential check can
    /// continue past an unknown command.
    /// </summary>
    private bool CanCheck(string group, List<RedisCall> calls, bool isSequential)
    {
        var canCheck = true;
        foreach (var call in calls)
        {
            if (call.IsMalformed)
                Skip(call, $"the operation {CallText.Shorten(call.Call.Function)} with such a value", stops: true);
            else if (!isSequential && !call.IsTransaction && call.Steps.Length > 1)
                Skip(call, "a sequence on keys that other processes use", stops: true);
            foreach (var command in call.Commands.Where(command => !command.IsCovered))
                Skip(call, CallText.OfValue(OperationValue.Of(command.Name)), !isSequential || command.HasUnknownReach);
        }

        return canCheck;

        void Skip(RedisCall call, string what, bool stops)
        {
            canCheck &= !stops;
            AddUncovered(group, call.Call, what);
        }
    }

    private void Compare(string group, List<RedisCall> calls)
    {
        var check = new CompatibilityCheck(group);
        foreach (var call in calls.Where(call => call.Call.IsOk))
            check.Add(call);
        AddComparison(check.Compared, check.Findings);
    }
}
