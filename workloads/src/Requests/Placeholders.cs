using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// Substitutes <c>${…}</c> placeholders in requests. Namespaces, long values and fields of earlier replies are filled
/// at send time, so that a sequence can be replayed on any cluster.
/// </summary>
internal static partial class Placeholders
{
    /// <summary>
    /// The fixed name that replaces the real namespace in replies and reports. It has the same length.
    /// </summary>
    public const string ShownNamespace = "tw0000000";

    [GeneratedRegex("tw(?!0{7})[0-9]{7}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    public static partial Regex OtherNamespace { get; }

    [GeneratedRegex(@"\$\{(?<name>[^{}]*)\}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Any { get; }

    [GeneratedRegex(
        @"^(ns|serial|(fill|noise):[0-9]{1,7}|count:[0-9]{1,4}|reply:[\w-]+(:[1-9])?)$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Late { get; }

    /// <summary>Matches the data key and node address placeholders, which only admin requests may use.</summary>
    [GeneratedRegex("^(dek:[1-9][0-9]?|address:n[1-5])$", RegexOptions.ExplicitCapture, 60_000)]
    public static partial Regex OfCluster { get; }

    public static string FormatNamespace(int number) => $"tw{number:0000000}";

    public static bool IsLate(string name) => Late.IsMatch(name);

    public static IEnumerable<string> List(string text) => Any.Matches(text).Select(one => one.Groups["name"].Value);

    /// <summary>
    /// Replaces each placeholder with the result of <c>find</c>, leaving it unchanged if that is null.
    /// </summary>
    public static string Replace(string text, Func<string, string?> find) =>
        Any.Replace(text, match => find(match.Groups["name"].Value) ?? match.Value);

    /// <summary>
    /// Fills a request's send-time placeholders. <c>findField</c> looks up an earlier reply's field by name and age,
    /// where 1 is the latest.
    /// </summary>
    public static Request Fill(Request request, string space, Func<string, int, string?> findField)
    {
        var serial = 0;
        var arguments = Replace(request.Arguments, name => name.Split(':') switch
        {
            ["ns"] => space,
            ["serial"] => (++serial).ToString(CultureInfo.InvariantCulture),
            ["fill", var size] => EdgeCases.Fill(Parse(size), isCompressible: true),
            ["noise", var size] => EdgeCases.Fill(Parse(size), isCompressible: false),
            ["count", var count] => string.Join(' ', Enumerable.Range(1, Parse(count))),
            ["reply", var member] => findField(member, 1),
            ["reply", var member, var age] => findField(member, Parse(age)),
            _ => null,
        });
        return request with { Arguments = arguments };
    }

    /// <summary>Replaces every placeholder with <c>1</c>, for syntax checking.</summary>
    public static Request FillSample(Request request) =>
        request with { Arguments = Replace(request.Arguments, _ => "1") };

    private static int Parse(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);
}
