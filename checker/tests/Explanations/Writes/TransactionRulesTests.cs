using System.Globalization;
using Elastickv.Jepsen.Checker.Explanations.Replay;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>
/// The rules alone, which decide where no store does. An entry is its phase (Write, Prepare, Commit or Abort), its
/// start and commit timestamps, and its rows; "?" marks a row that it read, and "*" a deleted prefix.
/// </summary>
internal sealed class TransactionRulesTests
{
    [TestCase("W 1 2 a; W 2 3 a b", ExpectedResult = "Applied a b")]
    [TestCase("W 1 2 a; W 1 3 a b", ExpectedResult = "Refused")]
    [TestCase("W 1 2 a; W 1 3 b ?a ?c", ExpectedResult = "Refused")]
    [TestCase("W 1 2 a; W 1 2 a", ExpectedResult = "Skipped")]
    [TestCase("W 1 2 a; W 2 3 a; W 1 2 a", ExpectedResult = "Skipped")]
    [TestCase("W 1 2 a; W 1 2 a b", ExpectedResult = "Refused")]
    [TestCase("W 2 2 a", ExpectedResult = "Refused")]
    [TestCase("W 1 2 a !txn|lock|a", ExpectedResult = "Refused")]
    [TestCase("W 1 2 a ab; W 1 3 a", ExpectedResult = "Applied a overlooked")]
    [TestCase("W 1 2 ax ay b; W 2 3 *ax; W 3 4 *a", ExpectedResult = "Applied ay")]
    [TestCase("P 1 1 a; W 1 2 a b", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a ab; W 1 2 a", ExpectedResult = "Applied a overlooked")]
    [TestCase("P 1 1 a; P 2 2 a b", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a ab; P 2 2 a", ExpectedResult = "Applied overlooked")]
    [TestCase("P 1 1 a; P 1 1 a", ExpectedResult = "Skipped")]
    [TestCase("P 1 1 a; P 1 1 a b", ExpectedResult = "Applied")]
    [TestCase("P 1 1 a; A 1 3 a; P 2 2 a b", ExpectedResult = "Refused")]
    [TestCase("W 1 3 a; P 2 2 a b", ExpectedResult = "Refused")]
    [TestCase("W 1 3 a; P 2 2 b ?a", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a b; C 1 2 a b c", ExpectedResult = "Applied a b")]
    [TestCase("P 1 1 a b; C 1 2 a; C 1 2 a b", ExpectedResult = "Applied b")]
    [TestCase("P 1 1 a b; C 1 2 a; C 1 3 a b", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a; A 1 2 a; C 1 2 a", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a b; C 1 2 a b; A 1 3 a b", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a; A 1 2 a; A 1 3 a", ExpectedResult = "Applied")]
    [TestCase("P 1 1 a; C 2 3 a", ExpectedResult = "Refused")]
    [TestCase("P 1 1 a; A 2 3 a", ExpectedResult = "Applied")]
    [TestCase("P 1 1 a; A 2 3 a; C 1 4 a", ExpectedResult = "Applied a")]
    public string The_outcome_of_the_last_entry_follows_the_elastickv_transaction_rules(string log)
    {
        var (rules, result) = (new TransactionRules((_, _) => true), "");
        foreach (var words in log.Split("; ").Select(entry => entry.Split(' ')))
        {
            var request = new LoggedRequest
            {
                Phase = (RequestPhase)"WPCA".IndexOf(words[0], StringComparison.Ordinal),
                Start = ulong.Parse(words[1], CultureInfo.InvariantCulture),
                Commit = ulong.Parse(words[2], CultureInfo.InvariantCulture),
                Primary = words[3],
                Reads = [.. words[3..].Where(row => row[0] == '?').Select(row => row[1..])],
                Rows = [.. words[3..].Where(row => row[0] != '?').Select(Parse)],
            };
            result = $"{rules.Apply(request)}" + string.Concat(request.Written.Select(one => $" {one.Row.Key}"))
                + (request.OverlookedConflict ? " overlooked" : "");
        }

        return result;

        static Mutation Parse(string row) => new(row.TrimStart('*'), [1]) { IsPrefix = row[0] == '*' };
    }
}
