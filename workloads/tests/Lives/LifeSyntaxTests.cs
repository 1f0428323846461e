using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

internal sealed class LifeSyntaxTests
{
    private const string Start = "protocol admin\nSTART lone\n";

    [TestCase("STEP restart => {'violations':{'not-servng':null}}", "did you mean not-serving?")]
    [TestCase("STEP restart => {'violations':{'stops':null,'broken':null}}", "key-on-disk, ")]
    [TestCase("STEP restart => {'valid':true} or {'stuk':null}", "did you mean stuck?")]
    [TestCase("STEP restart => {} not {'violations':{'stop':true}}", "did you mean stops?")]
    [TestCase("STEP restart => {'violations':{}}", "no violation is named")]
    [TestCase("STEP restart => {'valid':'true'}", "true or false")]
    [TestCase("START pair => {'vaild':true}", "did you mean valid?")]
    [TestCase("STEP edit nonsense => {}", "after edit, write one of torn, torn-tmp, ")]
    [TestCase("STEP boostrap => {}", "did you mean bootstrap?")]
    [TestCase("STEP write twice => {}", "write only write")]
    [TestCase("STEP => {}", "one of bootstrap, ")]
    public void A_mistake_is_refused_with_its_line_and_remedy(string row, string remedy) =>
        Assert.That(Refuse(Start + row), Does.StartWith("life.txt:3: ").And.Contain(remedy));

    [TestCase("STEP LONG => {}")]
    [TestCase("STEP old store @LONG => {}")]
    [TestCase("LONG => {}")]
    [TestCase("STEP restart => {'LONG':null}")]
    public void A_long_mistake_gets_a_short_message(string row) => Assert.That(
        Refuse(Start + row.Replace("LONG", new string('x', 100_000), StringComparison.Ordinal)),
        Has.Length.LessThan(800));

    [TestCase("START lone", "admin")]
    [TestCase("KILL:n2", "admin")]
    [TestCase("RaftAdmin.Status:n2 {}", "admin")]
    [TestCase("maybe PutItem {}", "dynamodb")]
    public void A_request_of_another_protocol_goes_to_Redis_only_if_the_file_says_so(string row, string protocol)
    {
        Assert.That(Refuse($"GET {{k}}\n{row} => {{}}"), Does.Contain(":2: ").And.Contain($"protocol {protocol}"));
        Assert.That(RequestFile.Parse($"protocol redis\n{row} => {{}}", "life.txt").Rows, Has.Count.EqualTo(1));
    }

    [Test]
    public void Everything_that_an_outcome_reports_can_be_expected()
    {
        var full = LifeOutcome.Fields.Aggregate(
            new LifeOutcome(), (outcome, field) => outcome.Add(field, LifeViolations.All.Select(one => one.Kind)));

        var file = RequestFile.Parse($"{Start}STEP restart => {full} or {new LifeOutcome()}", "life.txt");

        Assert.That(file.Rows[^1].Right, Has.Count.EqualTo(2));
    }

    private static string Refuse(string text) =>
        Assert.Throws<MalformedInputException>(() => RequestFile.Parse(text.Replace('\'', '"'), "life.txt"))!.Message;
}
