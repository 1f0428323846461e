using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// Lets DynamoDB rows share a pool of expression names or values, written <c>"ExpressionAttributeValues?":{...}</c>.
/// DynamoDB refuses a request that defines an unused placeholder, so only those that the row mentions are sent.
/// </summary>
internal static partial class ExpressionPools
{
    private const string Text = @"""([^""\\]|\\.)*""";
    private const string Nested = @"\{(?>" + Text + @"|[^{}""]|(?<open>\{)|(?<-open>\}))*(?(open)(?!))\}";

    [GeneratedRegex(
        @",\s*""(?<member>ExpressionAttribute\w+)\?"":\s*\{(\s*(?<entry>""(?<name>[#:]\w+)"":\s*("
            + Text + "|" + Nested + @"))\s*,?)*\}",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Pool { get; }

    [GeneratedRegex(@"[#:]\w+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Placeholder { get; }

    public static string RemoveUnused(string request) => Pool.Replace(request, pool =>
    {
        var used = Placeholder.Matches(Pool.Replace(request, "")).Select(one => one.Value).ToList();
        var kept = pool.Groups["entry"].Captures
            .Where((_, at) => used.Contains(pool.Groups["name"].Captures[at].Value));
        return string.Join(',', kept) is [_, ..] entries ? $",\"{pool.Groups["member"]}\":{{{entries}}}" : "";
    });
}
