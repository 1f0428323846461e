using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
[Category("Recorded")]
internal sealed class DamagedLogTests
{
    [Test]
    public void A_missing_or_unknown_part_is_bad_input_at_worst([Values(null, "\"later\"", "null")] string? json)
    {
        using var folder = TemporaryFolder.Create("lives");
        var all = RecordedChanges.ListLines("nonce-lives");
        string[] lines = [all[0], all.First(line => line.Contains("\"signature\":\"", StringComparison.Ordinal)
            && line.StartsWith("{\"life", StringComparison.Ordinal)), all[^1]];
        var (refused, failures) = (0, new List<string>());

        foreach (var at in Enumerable.Range(0, lines.Length))
        {
            foreach (var path in ListParts(JsonNode.Parse(lines[at])).Select(part => part.GetPath()))
            {
                var line = JsonNode.Parse(lines[at])!;
                Damage(ListParts(line).First(part => part.GetPath() == path), json);
                try
                {
                    string[] damaged = [.. lines[..at], line.ToJsonString(), .. lines[(at + 1)..]];
                    _ = LifeLog.Judge(RecordedChanges.Write(folder.Path, damaged)).ListDetails().ToList();
                }
                catch (Exception error)
                {
                    refused++;
                    failures.AddRange(error is MalformedInputException ? [] : [$"{path}: {error.GetType().Name}"]);
                }
            }
        }

        Assert.That(refused, Is.Positive);
        Assert.That(failures, Is.Empty, string.Join('\n', failures));
    }

    /// <summary>Lists every member, and the first item of every list.</summary>
    private static IEnumerable<JsonNode> ListParts(JsonNode? node) => (node switch
    {
        JsonObject members => members.Select(member => member.Value),
        JsonArray items => items.Take(1),
        _ => [],
    }).OfType<JsonNode>().SelectMany(part => ListParts(part).Prepend(part));

    /// <param name="json">The replacement; null to remove the part.</param>
    private static void Damage(JsonNode part, string? json)
    {
        if (json is null && part.Parent is JsonObject owner)
            owner.Remove(part.GetPropertyName());
        else
            part.ReplaceWith(JsonNode.Parse(json ?? "{}"));
    }
}
