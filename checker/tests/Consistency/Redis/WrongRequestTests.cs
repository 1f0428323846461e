using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Redis;

internal sealed class WrongRequestTests
{
    [TestCase("sequence [[RPUSH k a 1] [LLEN k 1] [LLEN k 2]]", ExpectedResult = 2)]
    [TestCase("""sequence [[FOO k [[error "ERR unknown command"]]] [LLEN k 2]]""", ExpectedResult = 1)]
    [TestCase("command [[SET a v OK]] @0-1; multi [[GET a v] [GET a nil] [GET a v]] @2-3", ExpectedResult = 1)]
    public int A_finding_names_the_position_of_the_wrong_request(string history)
    {
        var finding = Check(history);

        Assert.That(finding.Operations, Does.Contain(finding.Wrong!.Operation));
        return finding.Wrong.Position;
    }

    [Test]
    public void Long_replies_are_shown_where_they_differ_and_the_right_one_is_stored_whole()
    {
        var same = new string('x', 200);
        var finding = Check($"sequence [[SET k {same}right OK] [GET k {same}wrong]]");
        using var file = new MemoryStream();
        var looked = ImmutableSortedDictionary<string, long>.Empty;
        VerdictFile.Write(new([new CheckResult("redis", Verdict.Invalid, [finding], looked)]), file);
        file.Position = 0;

        Assert.That(finding.Message, Does.Match("returned x+…x+wrong, but Redis returns x+…x+right"));
        Assert.That(
            VerdictFile.Read(file, "verdict.json").Results[0].Findings[0].Wrong,
            Is.EqualTo(new WrongRequest(finding.Operations[^1], 1, $"{same}right")));
    }

    [Test]
    public void Two_shortened_texts_still_differ([Values(0, 63, 64, 65, 500)] int common, [Values("", "b")] string end)
    {
        var same = new string('x', common);
        var (one, other) = CallText.ShortenBoth(same + new string('a', 99), same + end);

        Assert.That(one.TrimEnd('…'), Is.Not.EqualTo(other.TrimEnd('…')).And.Length.AtMost(64));
    }

    private static Finding Check(string history) =>
        CallScript.Check(RedisHistory.ModelName, history).Findings.Single(finding => !finding.IsDoubt);
}
