namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>Encodes a write pair and one of its two orders as an integer SAT literal.</summary>
internal static class Literal
{
    public static int Of(int pair, bool isLikely) => (pair << 1) | (isLikely ? 0 : 1);

    public static int Not(int literal) => literal ^ 1;

    public static int PairOf(int literal) => literal >> 1;

    public static bool IsLikely(int literal) => (literal & 1) == 0;
}
