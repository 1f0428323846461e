using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Files;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// A cache of a base build's run results in the store's <c>base-results/KEY/</c>, with a folder per configuration and a
/// file per plan. A comparison uses each result once.
/// </summary>
/// <param name="key">The <see cref="BuildKey"/> of the base.</param>
internal sealed class BaseResults(string key)
{
    private const int MaxOtherPlans = 1000;

    private readonly Dictionary<string, Queue<RunSample>> _unused = new(StringComparer.Ordinal);

    /// <summary>Returns the next unused cached result for the request, or null.</summary>
    public RunSample? Take(RolloutRequest request)
    {
        var path = PathOf(request);
        if (!_unused.TryGetValue(path, out var results))
            _unused[path] = results = new Queue<RunSample>(Read(path));
        return results.TryDequeue(out var result) ? result : null;
    }

    /// <summary>Returns all cached results for the request, without using them up.</summary>
    public List<RunSample> ReadAll(RolloutRequest request) => Read(PathOf(request));

    /// <summary>Returns the most recent cached results of other plans with the same configuration.</summary>
    public List<RunSample> ReadOthers(IReadOnlyCollection<RolloutRequest> requests) =>
    [
        .. requests.Select(FolderOf).Distinct(StringComparer.Ordinal).Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFiles(folder, "*.jsonl"))
            .Except(requests.Select(PathOf), StringComparer.Ordinal)
            .OrderByDescending(File.GetLastWriteTimeUtc)
            .Take(MaxOtherPlans)
            .SelectMany(Read),
    ];

    /// <summary>
    /// Caches a run's result. Skips duplicates, and unknown verdicts, since machine load can cause those. Another
    /// candidate may confirm a bug that this one has not, so a run that resembles one is skipped too.
    /// </summary>
    public void Keep(RolloutRequest request, RunSample result)
    {
        var path = PathOf(request);
        var isKept = result.Folder is not null
            && CacheFile.Read<RunSample>(path).Exists(earlier => earlier.Folder == result.Folder);
        if (result.Verdict != Verdict.Unknown && !isKept && !result.ResemblesBug)
            CacheFile.Append(path, result);
    }

    private static List<RunSample> Read(string path) => CacheFile.Read<RunSample>(path);

    private string PathOf(RolloutRequest request)
    {
        var conditions = CacheFile.Hash(new
        {
            Plan = PlanFile.Bytes(request.Plan),
            request.Client,
            Hosts = request.Engines.Count,
            Environment.ProcessorCount,
        });
        return Path.Combine(FolderOf(request), $"{conditions}.jsonl");
    }

    private string FolderOf(RolloutRequest request)
    {
        var settings = request.Plan.Settings;
        var conditions = CacheFile.Hash(new
        {
            Subjects.SuiteVersion,
            request.Subject.Driver,
            Previous = settings.Upgrades ? request.Subject.Previous : null,
            settings.Defect,
            settings.NodeArgs,
            settings.NodeEnv,
            settings.Features,
            Formats = Inventory.Current.Additions.Select(line => $"{line}"),
            request.KnownIssues.Accepts,
            request.KnownIssues.Issues,
            Variables = CacheFile.InheritedVariables,
        });
        return Path.Combine(CacheFile.NameFolder(request.Store, key), conditions);
    }
}
