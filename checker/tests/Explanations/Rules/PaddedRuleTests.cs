using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>Each rule that reads the Raft log, on its run with padded values.</summary>
internal sealed partial class PaddedRuleTests
{
    /// <summary>No valid UTF-8, and with a digit and a zero byte.</summary>
    private const string Padding = "7\0\u00ff\u00c3";

    private static IEnumerable<string> Names => LogRules.All
        .Where(rule => rule.Logged?.Invoke().Log.Exists(entry => entry.Rows.Exists(HasCanary)) == true && !rule.IsSlow)
        .Select(rule => rule.Name);

    [GeneratedRegex(@"CNRY[\w-]+\z", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Canary { get; }

    [TestCaseSource(nameof(Names))]
    public void Padding_changes_no_verdict(string name)
    {
        var rule = LogRules.All.Single(one => one.Name == name);
        var logged = rule.Logged!();
        foreach (var group in logged.Groups)
        {
            group.Requests.ForEach(entry => Replace(entry.Rows, Pad));
            Replace(group.Store ?? [], stored => stored with { Row = Pad(stored.Row) });
        }

        var padded = logged.ToRecord();
        var run = RunEdits.KeepLog(padded, padded with { RemovePadding = Strip });

        Assert.That(Rule.Decide(rule.Check(run, [rule.Entry])), Is.EqualTo(Verdict.Valid));
        Assert.That(Rule.Decide(rule.Check(RunEdits.Invent(run)[^1].Run, [rule.Entry])), Is.EqualTo(Verdict.Invalid));
    }

    private static bool HasCanary(Mutation row) =>
        RowName.Of(row).Family is RowFamily.RedisString or RowFamily.ListItem or RowFamily.HashField
        && Canary.IsMatch(Encoding.Latin1.GetString(row.Value ?? []));

    private static Mutation Pad(Mutation row) => !HasCanary(row) ? row : row with
    {
        Value = Encoding.Latin1.GetBytes(Canary.Replace(Encoding.Latin1.GetString(row.Value!), "\u0001$&" + Padding)),
    };

    private static ReadOnlyMemory<byte> Strip(ReadOnlyMemory<byte> stored) =>
        stored.Span is [1, ..] && stored.Span.EndsWith(Encoding.Latin1.GetBytes(Padding))
            ? stored[1..^Padding.Length]
            : stored;

    private static void Replace<T>(List<T> items, Func<T, T> change)
    {
        for (var at = 0; at < items.Count; at++)
            items[at] = change(items[at]);
    }
}
