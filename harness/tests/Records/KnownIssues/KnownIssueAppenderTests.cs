using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

internal sealed class KnownIssueAppenderTests
{
    private const string Old = """{"id": "ä", "link": "]", "signature": ["old"]}""";

    [TestCase("[ // kept, ]\n]", "ä renamed")]
    [TestCase($"[{Old} // kept, ]\n]", "ä ä-2")]
    [TestCase($"\uFEFF[{Old} /* kept, ] */ ,\r\n]", "ä ä-2")]
    [TestCase($"{Old} // kept, ]", "ä ä-2")]
    [TestCase($$"""{"$schema": "issues", "issues": [{{Old}}], "description": "kept, ]"}""", "ä ä-2")]
    public void New_entries_are_added_and_the_rest_of_the_file_stays(string before, string ids)
    {
        using var folder = new TestFolder();
        File.WriteAllText(folder.At("list.json"), before);
        JsonObject[] entries = [Entry("ä", "new"), Entry("renamed", "old"), Entry("again", "new")];

        var (text, _) = KnownIssueAppender.Append(folder.At("list.json"), entries);

        Assert.That(KnownIssueFile.Parse(text, "list").Select(issue => issue.Id), Is.EqualTo(ids.Split(' ')));
        Assert.That(text, Does.Contain("kept, ]"));
    }

    private static JsonObject Entry(string id, string signature) =>
        new() { ["id"] = id, ["link"] = "", ["signature"] = signature };
}
