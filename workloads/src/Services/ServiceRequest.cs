using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>A call of an AWS API, in the form that <see cref="ServiceHistory"/> has for it.</summary>
internal sealed record ServiceRequest(string Operation, JsonObject Body)
{
    public static ServiceRequest Parse(OperationValue step) =>
        new(step[0].Text!, JsonNode.Parse(step[1].Text!)!.AsObject());

    public static Invocation Invoke(string function, string group, params IEnumerable<ServiceRequest> requests) =>
        new(function, group, OperationValue.Of([.. requests.Select(request => request.ToStep())]));

    private OperationValue ToStep() =>
        OperationValue.Of(OperationValue.Of(Operation), ServiceHistory.Format(Body), OperationValue.Nil);
}
