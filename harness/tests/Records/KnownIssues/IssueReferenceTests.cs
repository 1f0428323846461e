using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

internal sealed class IssueReferenceTests
{
    [TestCase("issue 12 https://example.org/12", "issue 12", "https://example.org/12")]
    [TestCase("issue 12 ", "issue 12", null)]
    [TestCase("a javascript:void(0)", "a", null)]
    public void The_id_stays_whole_and_only_web_links_are_followed(string known, string id, string? url)
    {
        var issue = IssueReference.Parse(known);

        Assert.That((issue.Id, issue.Url), Is.EqualTo((id, url)));
    }

    [Test]
    public void An_entry_is_recognized_after_its_link_changed() =>
        Assert.That(IssueReference.Names("U-03 https://example.org", new KnownIssue("U-03", "elsewhere")), Is.True);

    [Test]
    public void Every_shipped_entry_links_to_a_description() => Assert.That(
        KnownIssueFile.ShippedIssues.Where(issue => IssueDescription.Find(issue.Link) is null), Is.Empty);
}
