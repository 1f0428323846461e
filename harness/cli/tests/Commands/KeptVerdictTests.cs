using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

internal sealed class KeptVerdictTests
{
    [TestCase("U-01", ExpectedResult = Verdict.Valid)]
    [TestCase("U-30", ExpectedResult = Verdict.Invalid)]
    [TestCase("U-51", ExpectedResult = Verdict.Unknown)]
    public Verdict Dropping_an_issue_also_applies_to_the_stored_verdict_of_a_run_without_disks(string dropped)
    {
        var leak = new Finding("canary-leak", "a value is in cleartext");
        var stored =
            new RunVerdict([new("scan", Verdict.Invalid, [leak], ImmutableSortedDictionary<string, long>.Empty)])
            {
                Causes = [new("cleartext", "cleartext", leak, 1) { Known = "U-30 docs/findings.md#u-30" }],
                Issues = [new("U-51") { Excused = [new(Count: 1, Total: 9, Unit: "writes")] }],
            };
        var issues = KnownIssueLists.Combine([KnownIssueFile.Shipped]).Where(issue => issue.Id != dropped);
        var known = new KnownIssueChoice([.. issues], Accepts: true);

        return known.Of(known.Narrow(stored));
    }
}
