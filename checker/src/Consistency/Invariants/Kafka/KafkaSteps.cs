using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

/// <summary>Reads the steps of a call, as Jepsen's kafka tests write them: <c>[send k v]</c>, completed as <c>[send k [offset v]]</c>, and <c>[poll {k [[offset v] …]}]</c>.</summary>
internal static class KafkaSteps
{
    public static bool IsMessaging(in Call call) => call.Function is FunctionName.Txn or FunctionName.Send or FunctionName.Poll;

    public static IEnumerable<KafkaMessage> Sent(int number, Call call)
    {
        for (var i = 0; i < call.Value.Count; i++)
        {
            var step = call.Value[i];
            if (step.Count != 3 || step[0].Text is not FunctionName.Send)
                continue;
            yield return step[2].Count == 2
                ? new KafkaMessage(number, step[1], step[2][0].Integer, step[2][1])
                : new KafkaMessage(number, step[1], null, step[2]);
        }
    }

    public static IEnumerable<KafkaMessage> Polled(int number, Call call)
    {
        for (var i = 0; i < call.Value.Count; i++)
        {
            if (call.Value[i] is not { Count: 2 } step || step[0].Text is not FunctionName.Poll)
                continue;
            for (var log = 0; log < step[1].Count; log++)
            {
                for (var at = 0; at < step[1][log][1].Count; at++)
                    yield return new KafkaMessage(number, step[1][log][0], step[1][log][1][at][0].Integer, step[1][log][1][at][1]);
            }
        }
    }

    /// <summary>Checks whether every step of a call is a well-formed send or poll.</summary>
    public static bool AreWellFormed(in Call call)
    {
        for (var i = 0; i < call.Value.Count; i++)
        {
            var step = call.Value[i];
            var isStep = step.Count > 0 && (step[0].Text is FunctionName.Send ? step.Count == 3 : step[0].Text is FunctionName.Poll && (step.Count == 1 || IsPolled(step[1])));
            if (!isStep)
                return false;
        }

        return call.Value.Count >= 0;
    }

    private static bool IsPolled(OperationValue logs)
    {
        for (var log = 0; log < logs.Count; log++)
        {
            if (logs[log].Count != 2)
                return false;
            for (var at = 0; at < logs[log][1].Count; at++)
            {
                if (logs[log][1][at].Count != 2)
                    return false;
            }
        }

        return true;
    }
}
