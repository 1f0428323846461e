using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>A transfer, written <c>[from to amount]</c> or, as in Jepsen, <c>{:from a :to b :amount n}</c>.</summary>
internal readonly record struct BankTransfer(OperationValue From, OperationValue To, long Amount)
{
    /// <summary>Parses a transfer in list or map form. Returns null if it is malformed.</summary>
    public static BankTransfer? TryRead(OperationValue value)
    {
        if (value.Count < 3)
            return null;
        if (value[2].Integer is { } amount)
            return new BankTransfer(value[0], value[1], amount);
        var (from, to) = (Field(value, "from"), Field(value, "to"));
        return !from.IsNil && !to.IsNil && Field(value, "amount").Integer is { } named
            ? new BankTransfer(from, to, named)
            : null;
    }

    private static OperationValue Field(OperationValue map, string name)
    {
        for (var i = 0; i < map.Count; i++)
        {
            if (map[i].Count == 2 && string.Equals(map[i][0].Text, name, StringComparison.OrdinalIgnoreCase))
                return map[i][1];
        }

        return OperationValue.Nil;
    }
}
