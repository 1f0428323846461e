using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>The ways in which elastickv is known to depart from SQS, and what SQS leaves open.</summary>
internal static class SqsDeviations
{
    public static readonly Deviation PartitionsUncounted =
        new("a partitioned queue counts no messages", "All message counts of a partitioned queue are 0.");

    public static readonly Deviation ScopeIgnored = new(
        "DeduplicationScope is ignored without partitions", "A message is dropped for an id of another message group.");

    public static readonly Deviation ReceiveRetried = new(
        "a repeated ReceiveRequestAttemptId",
        "SQS may answer a repeated ReceiveRequestAttemptId with the same messages, which the model does not follow.",
        Standing.Inconclusive);

    public static readonly Deviation DeliveredAgain = new(
        "a standard queue delivers a message again",
        "SQS may deliver a message of a standard queue again at any time, but elastickv does not.",
        Standing.Inconclusive);
}
