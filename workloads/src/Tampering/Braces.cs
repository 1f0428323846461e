namespace Elastickv.Jepsen.Workloads.Tampering;

/// <summary>Expands a line in which each <c>{a|b}</c> stands for its alternatives.</summary>
internal static class Braces
{
    public static IEnumerable<string> Expand(string line) => line.Split('{', '}').Aggregate(
        Enumerable.Repeat("", 1), (starts, part) => starts.SelectMany(_ => part.Split('|'), string.Concat));
}
