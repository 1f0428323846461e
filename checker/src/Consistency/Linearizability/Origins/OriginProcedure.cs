using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>
/// Rejects a partition in which a call saw a value that no call could have written, without needing a search. It never
/// proves validity.
/// </summary>
internal sealed class OriginProcedure(Func<IOrigins> create, Func<Call, bool> accepts) : IProcedure
{
    private const string MissingIncrement = "an acknowledged increment is missing from a counter";

    public const string Name = "origins";

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        var origins = create();
        for (var i = 0; i < partition.Count; i++)
        {
            var call = partition.Full(i);
            if (!accepts(call))
                return null;
            origins.Add(call);
        }

        for (var i = 0; i < partition.Count; i++)
        {
            if (partition.Calls[i].IsOk && partition.Full(i) is var call && !origins.CanExplain(call))
                return new PartitionOutcome(Verdict.Invalid, Name, Describe(partition, call, origins));
        }

        return null;
    }

    private static Finding Describe(Partition partition, in Call call, IOrigins origins) =>
        origins.FindShortfall(call) is { } least
            ? Garbage(partition, call) with
            {
                Message = FormattableString.Invariant($"{partition.Name}: {CallText.Of(call)} saw less than {least}, ")
                    + "the sum of the acknowledged changes that it must include.",
                Diagnosis = MissingIncrement,
            }
            : Garbage(partition, call);

    private static Finding Garbage(Partition partition, in Call call) =>
        new(HistoryKinds.GarbageRead,
            $"{partition.Name}: {CallText.Of(call)} saw a value that no operation could have written.")
        {
            Key = partition.Key,
            Node = call.Node,
            Operations = [call.Index],
        };
}
