using System.Text.Json;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Checks a history against DynamoDB, S3 or SQS. Operations with different keys share no data.</summary>
internal sealed class ServiceCheck(
    string name,
    string service,
    Func<IReadOnlyList<ServiceExchange>, IServiceSpecification> specify,
    CheckRequest request) : SpecificationCheck<Rows>(name, service, Rows.Empty, request)
{
    private int _shared;

    protected override List<SharedCall<Rows>> CompareOrShare(CallTable table, CancellationToken cancellationToken)
    {
        var shared = new List<SharedCall<Rows>>();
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
                var comparison = new ServiceComparison(Incompatible, group.Key);
                steps.FindAll(step => step.Call.IsOk).ForEach(comparison.Add);
                AddComparison(comparison.Compared, comparison.Findings);
            }
            else
            {
                shared.AddRange(steps.Select(step => Share(step, group.Key)));
            }
        }

        return shared;
    }

    public static bool IsOutsideModel(Exception e) => e is NotSupportedException or JsonException or FormatException
        or InvalidOperationException or OverflowException or ArgumentException;

    /// <summary>
    /// Converts a call for the linearizability search. Its value gets a unique suffix, so that no two calls count as
    /// interchangeable.
    /// </summary>
    private SharedCall<Rows> Share(ServiceCall call, string? group)
    {
        var value = OperationValue.Of(
            OperationValue.Of(ServiceExchange.Show(call.Exchange.Request)),
            OperationValue.Of("->"),
            OperationValue.Of(ServiceExchange.Show(call.Exchange.Reply)),
            _shared++);
        var shown = call.Call with { Function = call.Exchange.Operation, Value = value, Key = group };
        return new SharedCall<Rows>(shown, [call])
        {
            Split = call.Step.Split is { } split
                ? () => split().Select(part => Share(call with { Step = part }, group))
                : null,
        };
    }

    /// <summary>
    /// Parses the calls on one group of keys into atomic steps, and reports unsupported requests. Parsing stops at an
    /// unsupported request that may have written. The result is then null, or the earlier steps if <c>isSequential</c>.
    /// </summary>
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
                exchanges.AddRange(call.Value.Items!.Value.Select(
                    (step, at) => (call, ServiceExchange.Parse(step, call.IsOk) with { Position = at })));
            }

            var specification = specify(exchanges.ConvertAll(one => one.Exchange));
            var steps = new List<ServiceCall>();
            foreach (var (call, exchange) in exchanges)
            {
                if (ParseRequest(specification, group, call, exchange) is { } parts)
                    steps.AddRange(parts);
                else if (!call.IsRead && !exchange.IsRefused)
                    return isSequential ? steps : null;
            }

            return steps;
        }
        catch (Exception e) when (IsOutsideModel(e))
        {
            AddUncovered(group, current, what);
            return null;
        }
    }

    private List<ServiceCall>? ParseRequest(
        IServiceSpecification specification, string? group, Call call, ServiceExchange exchange)
    {
        try
        {
            var time = TimeRange.During(call, ClocksUntil);
            return [.. specification.Parse(exchange)
                .Select(step => new ServiceCall(call, exchange, step, time, Store))];
        }
        catch (Exception e) when (IsOutsideModel(e))
        {
            var what = e is NotInModelException ? $"{exchange.Operation} with {e.Message}" : exchange.Operation;
            AddUncovered(group, call, CallText.Shorten(PrintableText.Of(what)));
            return null;
        }
    }
}
