using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Reads and writes a campaign's <c>fixed-bugs.json</c>, and merges it with the runs' results.</summary>
internal static class FixedBugs
{
    private const string FileName = "fixed-bugs.json";

    private static readonly Lock Writing = new();

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        RespectRequiredConstructorParameters = true,
        RespectNullableAnnotations = true,
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower) },
    };

    /// <summary>Adds results, in place of earlier ones of the same bugs. Stages may do so side by side.</summary>
    public static void Write(string folder, IEnumerable<FixedBug> bugs)
    {
        lock (Writing)
        {
            var all = bugs.UnionBy(Read(folder), bug => bug.Id, StringComparer.Ordinal).ToList();
            AtomicFile.Write(Path.Combine(folder, FileName), stream => JsonSerializer.Serialize(stream, all, Json));
        }
    }

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static ImmutableArray<FixedBug> Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path)
                ? StoredJson.Parse<ImmutableArray<FixedBug>>(File.ReadAllBytes(path), Json)
                : [];
        }
        catch (JsonException failure)
        {
            throw new StoreException($"{path} is damaged: run that shard again.", failure);
        }
    }

    /// <summary>
    /// Returns one result per fixed bug, failures first. A bug seen in any run counts as a regression, even if the base
    /// build has it.
    /// </summary>
    public static List<FixedBug> List(ImmutableArray<FixedBug> sent, CampaignResult result)
    {
        var shown =
            from outcome in result.Outcomes
            from cause in outcome.Judgement?.Causes ?? []
            from bug in cause.Unfixed
            select new FixedBug(bug.Id, $"it showed in {outcome.Run.Id}")
            {
                Verdict = Verdict.Invalid,
                Source = bug.Source,
                Replay = outcome.Run.Command,
            };
        var all = sent.Select(AddRuns).Concat(shown).OrderByDescending(bug => bug.Verdict);
        return [.. all.DistinctBy(bug => bug.Id, StringComparer.Ordinal)];

        FixedBug AddRuns(FixedBug bug) => result.Final.Where(run => run.Run.Name == bug.Scenario).ToList() switch
        {
            [] => bug,
            var runs when runs.Exists(run => run.Outcome is { Verdict: Verdict.Valid, Undecided.IsEmpty: true }) =>
                bug with { Verdict = Verdict.Valid, Reason = $"the scenario {bug.Scenario} passed" },
            _ => bug with { Reason = $"the scenario {bug.Scenario} did not pass all its checks" },
        };
    }
}
