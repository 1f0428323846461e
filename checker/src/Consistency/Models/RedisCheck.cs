using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Checks a history against Redis.</summary>
internal sealed class RedisCheck(CheckRequest request) : SpecificationCheck(RedisHistory.ModelName, "Redis", request)
{
    private readonly RedisModel _model = new();

    protected override LinearizableModel Model => LinearizableModel.Of(_model);

    protected override List<Call> CompareOrShare(CallTable table, CancellationToken cancellationToken)
    {
        var shared = new List<Call>();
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
                shared.AddRange(calls.Select(call => _model.Add(call, isTimed) with { Key = group.Key }));
        }

        return shared;
    }

    /// <summary>Reports what is outside the model. Only a sequential check can go on past an unknown command.</summary>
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
