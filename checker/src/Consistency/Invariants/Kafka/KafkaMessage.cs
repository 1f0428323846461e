using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

/// <summary>A message that a call sent or polled.</summary>
/// <param name="Call">The call, by number.</param>
/// <param name="Key">The log.</param>
/// <param name="Offset">Null if the call did not learn the offset.</param>
/// <param name="Value">The payload, unique in its log.</param>
internal readonly record struct KafkaMessage(int Call, OperationValue Key, long? Offset, OperationValue Value);
