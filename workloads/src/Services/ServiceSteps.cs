using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>Converts between AWS requests and the steps of a <see cref="ServiceHistory"/>.</summary>
internal static class ServiceSteps
{
    public static Request Parse(OperationValue step) => new(step[0].Text!, step[1].Text!);

    public static Invocation Invoke(string function, string group, params IEnumerable<Request> requests) =>
        new(function, group, OperationValue.Of([.. requests.Select(Create)]));

    private static OperationValue Create(Request request) => OperationValue.Of(
        OperationValue.Of(request.Operation), OperationValue.Of(request.Arguments), OperationValue.Nil);
}
