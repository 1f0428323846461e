using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Texts;

/// <summary>
/// Checks a string key with unique puts and appends by treating it as a register for <see cref="ZoneProcedure"/>. The
/// register holds the index of the last write. An append that was read becomes a compare-and-set from the preceding
/// write. An unread append becomes a plain write, since a put must erase it before the next read.
/// </summary>
internal sealed class TextProcedure : IProcedure
{
    private static readonly ZoneProcedure Zones = new();

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        for (var call = 0; call < partition.Count; call++)
        {
            if (!KeyValueModel.Supports(partition.Full(call)))
                return null;
        }

        if (Pieces.Gather(partition) is not { } pieces)
            return null;
        var history = new TextHistory(partition, pieces);
        var finding = history.Follow(budget.CancellationToken);
        return finding is null
            ? Zones.Decide(partition.With(history.AsRegister()), budget)
            : new PartitionOutcome(Verdict.Invalid, ZoneProcedure.Name, finding);
    }
}
