using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Fixtures;

/// <summary>A test states the kinds that it expects. Wording, places and counts are in a snapshot.</summary>
internal static class ResultAssertions
{
    /// <summary>Each kind once, with a question mark if it is inconclusive.</summary>
    public static string ListKinds(this CheckResult result) => string.Join(
        ' ', result.Findings.Select(one => one.IsDoubt ? $"{one.Kind}?" : one.Kind).Distinct(StringComparer.Ordinal));

    public static void AssertKinds(this CheckResult result, string kinds)
    {
        Assert.That(result.ListKinds(), Is.EqualTo(kinds));
        AssertSnapshot(
        [
            $"{result.Checker} {result.Verdict}",
            .. result.Findings.Select(one =>
                $"{one.Kind}{(one.Variant is null ? "" : $" ({one.Variant})")} [{one.Whereabouts()}] {one.Message}"),
        ]);
    }

    /// <summary>Compares with the running test's part of the snapshot that is named after its class.</summary>
    public static void AssertSnapshot(this IEnumerable<string?> lines)
    {
        var test = TestContext.CurrentContext.Test;
        var part = string.Concat(test.Name.Where(letter => letter is not ('"' or '/' or '?' or '\\' or '*' or '|')));
        var name = test.ClassName!.Split('.')[^1];
        var text = lines.OfType<string>().ToList() is [_, ..] all ? string.Join('\n', all) : null;
        VerifiedText.IsPart(name, part, text);
    }
}
