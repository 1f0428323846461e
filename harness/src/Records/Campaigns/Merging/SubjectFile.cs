using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Reads and writes a campaign's <c>subject.json</c>, which identifies the tested builds.</summary>
internal static class SubjectFile
{
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        WriteIndented = true,
    };

    public static void Write(CampaignFolder folder, Provenance tested) => AtomicFile.Write(
        PathIn(folder),
        stream => JsonSerializer.Serialize(stream, new Content(tested.Subjects, tested.Started), Options));

    /// <summary>
    /// Reads which builds were tested. Without <c>subject.json</c>, reconstructs this from the runs and
    /// <c>order.json</c>.
    /// </summary>
    public static Provenance Read(CampaignFolder folder)
    {
        try
        {
            return File.Exists(PathIn(folder))
                && StoredJson.Parse<Content>(File.ReadAllBytes(PathIn(folder)), Options) is { } content
                ? new Provenance(content.Subjects, content.Started)
                : Reconstruct(folder);
        }
        catch (Exception exception) when (ShardSearch.IsReadFailure(exception))
        {
            return Provenance.Unrecorded;
        }
    }

    private static string PathIn(CampaignFolder folder) => Path.Combine(folder.Root, "subject.json");

    private static Provenance Reconstruct(CampaignFolder folder)
    {
        var order = JsonSerializer.Deserialize<Dictionary<string, string>>(File.ReadAllText(folder.Order)) ?? [];
        var runs = JournalFile.Read<CampaignEntry>(folder.RunList)
            .Where(entry => entry.Folder is not null)
            .Select(entry => new RunFolder(RunLocator.Locate(folder, entry.Folder!)))
            .ToList();
        var subjects =
            from driver in new[] { RunSubject.ProcessDriver, RunSubject.DockerDriver }
            where order.ContainsKey($"node {driver}")
            let recorded = runs.Select(run => run.ReadSubject()).FirstOrDefault(subject => subject?.Driver == driver)
            select recorded ?? Outline(folder, driver, order[$"node {driver}"]);
        return new Provenance([.. subjects], runs.Prepend(new RunFolder(folder.Root)).Min(run => run.TimeInName));
    }

    /// <summary>
    /// Describes the tested build from its digest and <c>shard.json</c>, for CI artifacts that lack the run folders.
    /// </summary>
    private static RunSubject Outline(CampaignFolder folder, string driver, string digest)
    {
        var subject = new RunSubject(driver, Node: "") { IsNamed = true, Digest = digest };
        var plan = Path.Combine(folder.Root, CampaignViews.Plan);
        if (!File.Exists(plan))
            return subject;
        using var shard = JsonDocument.Parse(File.ReadAllText(plan));
        var shared = shard.RootElement.GetProperty("origin").GetProperty("shared");
        return subject with
        {
            IsNamed = shared.GetProperty($"node build ({driver})").GetString() != "reference",
            Suite = shared.GetProperty("suite version").GetString(),
        };
    }

    private sealed record Content(ImmutableArray<RunSubject> Subjects, DateTimeOffset? Started = null);
}
