using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class FixBlameTests
{
    private const string Grave = "nonce-reused", Outage = "step-refused", Wrong = "stale-read";

    /// <param name="gap">When the new build took a fault that the old one cannot. The cause shows at 5.</param>
    [TestCase(Wrong, null, null, Verdict.Invalid, "not in the old build")]
    [TestCase(Wrong, null, 9, Verdict.Invalid, "not in the old build")]
    [TestCase(Wrong, null, 1, Verdict.Valid, "reached only now")]
    [TestCase(Outage, null, 1, Verdict.Unknown, "reached only now")]
    [TestCase(Grave, null, 1, Verdict.Invalid, "reached only now")]
    [TestCase(Grave, "", null, Verdict.Valid, "also in the old build")]
    [TestCase(Wrong, "U-07 link", 1, Verdict.Invalid, "not in the old build")]
    public void A_fix_is_blamed_only_for_what_it_made_worse(
        string mechanism, string? inOld, int? gap, Verdict verdict, string words)
    {
        var cause = new Cause(mechanism, "", new(mechanism, ""), 1) { Signature = mechanism, Time = 5 };
        var result = new CheckResult(
            "any", inOld is null ? Verdict.Valid : Verdict.Invalid, [], ImmutableSortedDictionary<string, long>.Empty);
        var old = new RunVerdict([result])
        {
            Causes = inOld is null ? [] : [cause with { Known = inOld is "" ? null : inOld }],
        };
        var gaps = new Dictionary<string, long>(StringComparer.Ordinal) { ["kill"] = gap ?? long.MaxValue };

        var blame = FixBlame.Decide(cause, old, gaps);

        Assert.That(blame.Verdict, Is.EqualTo(verdict));
        Assert.That(blame.Text, Does.Contain(words));
    }
}
