using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>A summary of one read of all accounts.</summary>
/// <param name="Call">The read, by number.</param>
/// <param name="Accounts">The names of the accounts, in order.</param>
/// <param name="Least">The lowest balance.</param>
internal sealed record BankStatement(int Call, string Accounts, long Total, long Least)
{
    /// <summary>Parses a list of account and balance pairs. Returns null if it is malformed.</summary>
    public static BankStatement? TryRead(int call, OperationValue value)
    {
        if (value.Count <= 0)
            return null;
        var names = new SortedSet<string>(StringComparer.Ordinal);
        var (total, least) = (0L, long.MaxValue);
        for (var i = 0; i < value.Count; i++)
        {
            if (value[i].Count != 2 || value[i][1].Integer is not { } balance || !names.Add(value[i][0].ToString()))
                return null;
            total = unchecked(total + balance);
            least = Math.Min(least, balance);
        }

        return new BankStatement(call, string.Join(' ', names), total, least);
    }
}
