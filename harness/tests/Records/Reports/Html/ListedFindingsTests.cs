using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal sealed class ListedFindingsTests
{
    [TestCase("a", ExpectedResult = "U-1")]
    [TestCase("b", ExpectedResult = "U-2")]
    [TestCase("both", ExpectedResult = "U-1 U-2")]
    public string A_known_finding_names_the_issues_that_have_its_checker_and_key(string key)
    {
        var verdict = OutcomeSample.OnlyKnown with
        {
            Causes = [Known("U-1", "durable", "a"), Known("U-2", "durable", "b"), Known("U-3", "replicas", "a")],
        };
        var finding = new Finding("written-twice", "a later finding") { Key = key };

        return string.Join(' ', new ListedFindings(verdict).FindIssues("durable", finding));

        static Cause Known(string id, string checker, string key) => OutcomeSample.OnlyKnown.Causes[0] with
        {
            Known = $"{id} a-link",
            Keys = [key, "both"],
            Parts = [new CausePart("write-twice", checker, 1)],
        };
    }
}
