using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class RequestMistakeTests
{
    [TestCase("MULTI\n  INCR c\nEXEC => [1]", "file:2: INCR")]
    [TestCase("multi\n\tset a b\nexec => [1]", "file:2: set")]
    [TestCase("round 5\nGET k => null", "rounds?")]
    public void A_likely_mistake_gets_a_warning(string text, string warning) =>
        Assert.That(RequestFile.Parse(text, "file").Warnings.Single(), Does.Contain(warning));

    [TestCase("in-multi\n  INCR c;\n  INCR c => [1,2]")]
    [TestCase("INCR c ||\n  INCR c\n  => {}")]
    [TestCase("SET k v\n  NX => \"OK\"")]
    [TestCase("round TTL\nTTL k => -2")]
    public void An_intended_form_gets_none(string text) =>
        Assert.That(RequestFile.Parse(text, "file").Warnings, Is.Empty);

    [Test]
    public void A_reproduction_is_not_taken_for_a_table([Values("", "protocol redis\n")] string head) => Assert.That(
        () => new TableReader().Add("file", $"{head}SADD s a\nSREM s a => 1"),
        Throws.TypeOf<MalformedInputException>().With.Message.Contains("is a reproduction"));

    [TestCase("SET k ${fill:10000000} => 1", 0, "9999999")]
    [TestCase("GET k => ", 100_000, "64 deep")]
    public void A_refusal_names_the_limit_in_a_short_line(string row, int depth, string limit)
    {
        var failure = Assert.Throws<MalformedInputException>(
            () => RequestFile.Parse(row + new string('[', depth) + new string(']', depth), "file"));

        Assert.That(failure!.Message, Does.Contain(limit).And.Length.LessThan(200));
    }

    [Test]
    public void A_dry_run_prints_a_repeated_row_once() => Assert.That(
        RequestFile.Parse("repeat 2000 GET k => null", "file").ListSent(),
        Is.EqualTo(["GET k", "  expected: null", "  sent 2000 times"]));
}
