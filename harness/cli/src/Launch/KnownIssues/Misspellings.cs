using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>
/// Rejects typos in command and waiver names, which would silently have no effect. Unknown names may be valid, so only
/// those close to a known name are rejected.
/// </summary>
internal static class Misspellings
{
    private static readonly Lazy<string[]> Commands = new(() =>
    [
        .. WorkloadCatalogue.All.SelectMany(kind => kind.ListCommands()),
        AdminCall.Rewrap, AdminCall.Rewrite, AdminCall.Retire,

        // HSCAN is no misspelt SCAN, whether or not a workload sends it. The client library knows all of Redis's names.
        .. Type.GetType("StackExchange.Redis.RedisCommand, StackExchange.Redis")?.GetEnumNames() ?? [],
    ]);

    private static readonly Lazy<string[]> Settings = new(() => [.. SettingTable.Shipped.Select(row => row.Name)]);

    private static readonly Lazy<string[]> Waivable = new(() =>
    [
        .. FaultCatalogue.All.SelectMany(fault => new[] { fault.Name, fault.Group }),
        .. RolloutAction.All,
        .. WorkloadCatalogue.All.Select(kind => kind.Name),
        .. ScenarioCatalogue.All.Select(scenario => scenario.Name),
        .. PromiseCatalogue.All.SelectMany(promise => promise.Needs.Add(promise.Id)),
        .. FindCheckers(),
        AvoidedFault.Restarts, AvoidedFault.Transfers, AvoidedFault.Lagging, AvoidedFault.Snapshots,
        QuietPeriodSkipped.Subject, WaitExpired.Subject, EnvelopeChecker.RaftEnvelopeSubject,
        ChangeReport.Subject,
        "availability", "envelopes", "live", "persistent-errors", "progress", "replicas", "shards",
    ]);

    /// <exception cref="MalformedInputException">An entry has a misspelt command or missing feature.</exception>
    public static void Check(IEnumerable<KnownIssue> issues, string source)
    {
        foreach (var issue in issues)
        {
            var error = Find(issue.Avoid?.Commands ?? [], Commands) ?? Find(issue.Lacks, Waivable)
                ?? Find(issue.Avoid?.Settings ?? [], Settings) ?? CollisionNames.FindUnknown(issue.Avoid);
            if (error is not null)
                throw new MalformedInputException(source, 0, $"in {issue.Id}, {error}");
        }
    }

    public static void CheckWaivers(IEnumerable<string> names)
    {
        if (Find(names, Waivable) is { } error)
            throw new BadInputException($"--allow-skip {error}");
    }

    private static List<string> FindCheckers()
    {
        var settings = new PlanSettings
        {
            Nodes = 1,
            TimeLimit = TimeSpan.Zero,
            Rate = 1,
            Concurrency = 1,
            Faults = [],
            SnapshotCount = 1,
            Workload = string.Join(',', WorkloadCatalogue.All.Select(kind => kind.Name)),
        };
        var plan = new Plan { Version = Plan.CurrentVersion, Seed = 1, Settings = settings, Steps = [] };
        using var workload = WorkloadCatalogue.Create(plan, TimeProvider.System);
        return [.. workload.Checkers.Select(checker => checker.Name)];
    }

    private static string? Find(IEnumerable<string> names, Lazy<string[]> known)
    {
        var errors =
            from name in names
            where !known.Value.Contains(name) && !Commands.Value.Contains(name, StringComparer.OrdinalIgnoreCase)
            let hint = NameHint.Suggest(name, known.Value, maxEdits: 1)
            where hint is not null
            select $"{name} is unknown: {hint}";
        return errors.FirstOrDefault();
    }
}
