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
            foreach (var path in JsonDamage.ListPaths(JsonNode.Parse(lines[at])))
            {
                try
                {
                    string[] damaged = [.. lines[..at], JsonDamage.Apply(lines[at], path, json), .. lines[(at + 1)..]];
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
}
