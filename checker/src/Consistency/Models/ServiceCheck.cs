using System.Text.Json;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Checks a history against DynamoDB, S3 or SQS. Operations with different keys share no data.</summary>
internal sealed class ServiceCheck(
    string name,
    string service,
    Func<IReadOnlyList<ServiceExchange>, IServiceSpecification> specify,
    CheckRequest request) : SpecificationCheck(name, service, request)
{
    private readonly (string Model, string Service) _names = (name, service);
    private readonly ServiceModel _model = new();

    protected override LinearizableModel Model => LinearizableModel.Of(_model);

    protected override List<Call> CompareOrShare(CallTable table, CancellationToken cancellationToken)
    {
        var shared = new List<Call>();
        var isKeyed = table.All(call => call.Key is not null || call.Outcome == OperationType.Fail);
        foreach (var group in table.GroupBy(call => isKeyed ? call.Key : null, StringComparer.Ordinal))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var calls = group.Where(call => call.IsOk || (call.Outcome == OperationType.Info && !call.IsRead)).ToList();
            var isSequential =
                group.DistinctBy(call => call.Process).Count() == 1 && calls.SkipLast(1).All(call => call.IsOk);
            if (Parse(group.Key, calls, isSequential) is not { } steps || !calls.Exists(call => call.IsOk))
                continue;
            if (isSequential)
            {
                var comparison = new ServiceComparison($"{_names.Model}-incompatible", _names.Service, group.Key);
                steps.FindAll(step => step.Call.IsOk).ForEach(comparison.Add);
                AddComparison(comparison.Compared, comparison.Findings);
            }
            else
            {
                shared.AddRange(steps.Select(step => _model.Add(step) with { Key = group.Key }));
            }
        }

        return shared;
    }

    /// <summary>The steps of a group; null if any is outside the model, which is then reported.</summary>
    private List<ServiceCall>? Parse(string? group, List<Call> calls, bool isSequential)
    {
        var (current, what) = (default(Call), "");
        try
        {
            var exchanges = new List<(Call Call, ServiceExchange Exchange)>();
            foreach (var call in calls)
            {
                (current, what) = (call, $"the operation {CallText.Shorten(call.Function)} with such a value");
                var isExpected = call.Function is FunctionName.Read or ServiceHistory.Request
                    ? call.Value.Count == 1
                    : call is { Function: ServiceHistory.Sequence, Value.Count: > 0 } && isSequential;
                if (!isExpected)
                    throw new NotSupportedException();
                exchanges.AddRange(
                    call.Value.Items!.Value.Select(step => (call, ServiceExchange.Parse(step, call.IsOk))));
            }

            var specification = specify(exchanges.ConvertAll(one => one.Exchange));
            var steps = new List<ServiceCall>();
            foreach (var (call, exchange) in exchanges)
            {
                (current, what) = (call, CallText.OfValue(OperationValue.Of(exchange.Operation)));
                var time = TimeRange.During(call, ClocksUntil);
                steps.AddRange(
                    specification.Parse(exchange).Select(step => new ServiceCall(call, exchange, step, time)));
            }

            return steps;
        }
        catch (Exception e) when (e is NotSupportedException or JsonException or FormatException
            or InvalidOperationException
            or OverflowException or ArgumentException)
        {
            AddUncovered(group, current, what);
            return null;
        }
    }
}
