using System.Security.Cryptography;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Files;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>
/// The results of earlier runs of a base, in <c>base-results/DIGEST/</c> of the store. There is a file for each plan
/// and way of running and checking it. One comparison uses each result once.
/// </summary>
internal sealed class BaseResults(string digest)
{
    private readonly Dictionary<string, Queue<RunSample>> _unused = new(StringComparer.Ordinal);

    /// <summary>Null if none is left.</summary>
    public RunSample? Take(RolloutRequest request)
    {
        var path = PathOf(request);
        if (!_unused.TryGetValue(path, out var results))
            _unused[path] = results = new Queue<RunSample>(CacheFile.Read<RunSample>(path));
        return results.TryDequeue(out var result) ? result : null;
    }

    /// <summary>An undecided run is not kept, because a busy machine may be its reason.</summary>
    public void Keep(RolloutRequest request, RunSample result)
    {
        if (result.Verdict != Verdict.Unknown)
            CacheFile.Append(PathOf(request), result);
    }

    private string PathOf(RolloutRequest request)
    {
        var conditions = JsonSerializer.SerializeToUtf8Bytes(new
        {
            // Results without the counts of their findings would make every kind look new.
            HasCounts = true,
            Plan = PlanFile.Bytes(request.Plan),
            Subjects.SuiteVersion,
            request.Subject.Driver,
            request.Subject.Previous,
            request.Client,
            Hosts = request.Engines.Count,
            request.KnownIssues.Accepts,
            request.KnownIssues.Issues,
            Environment.ProcessorCount,
            Variables = Environment.GetEnvironmentVariables().Keys.Cast<string>()
                .Where(name => name.StartsWith("ELASTICKV_", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(name => $"{name}={Environment.GetEnvironmentVariable(name)}"),
        });
        var file = $"{Convert.ToHexStringLower(SHA256.HashData(conditions))}.jsonl";
        return Path.Combine(request.Store, "base-results", digest.Split(':')[^1], file);
    }
}
