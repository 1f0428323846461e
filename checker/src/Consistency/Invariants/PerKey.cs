using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>Checks a single-object invariant separately for each key.</summary>
internal sealed class PerKey(Func<IInvariant> create) : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        if (table.Keys.Count < 2 || table.Any(call => call.Key is null))
        {
            create().Judge(table, observations, cancellationToken);
            return;
        }

        foreach (var numbers in Enumerable.Range(0, table.Count).GroupBy(number => table.Rows[number].Key))
        {
            var part = new CallTable();
            foreach (var number in numbers)
                part.Add(table[number]);
            create().Judge(part, observations, cancellationToken);
        }
    }
}
