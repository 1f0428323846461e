using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Aws;

namespace Elastickv.Jepsen.Workloads.Services;

/// <summary>
/// The outcome of an AWS request. An error that the model can check, such as a failed condition, counts as <c>ok</c>.
/// </summary>
/// <param name="Type">Any type but <see cref="OperationType.Invoke"/>.</param>
/// <param name="Reply">The reply, or null unless the outcome is ok.</param>
/// <param name="Error">The error message, or null on success.</param>
internal sealed record ServiceAnswer(OperationType Type, JsonObject? Reply, string? Error)
{
    public static ServiceAnswer Ok(JsonObject reply) => new(OperationType.Ok, reply, Error: null);

    public static ServiceAnswer Failed(OperationType type, Exception error) =>
        new(type, Reply: null, AwsCall.Describe(error)) { Failure = AwsCall.Classify(error) };

    internal Failure? Failure { get; init; }

    internal Completion Complete(OperationValue value) => new(Type, value, Error) { Failure = Failure };
}
