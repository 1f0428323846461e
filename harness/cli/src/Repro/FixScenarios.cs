using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>What a fix must pass after its reproduction: scenarios that test what the changed code is for.</summary>
internal static class FixScenarios
{
    private const string Redis = "dense-redis", Aws = "dense-aws", Cluster = "dense-cluster", Groups = "dense-groups";

    public static IEnumerable<string> List(KnownIssue issue, ReproFiles files) => ScenarioCatalogue.All
        .Select(scenario => scenario.Name)
        .Where(name => name == issue.Scenario && name != issue.ReproducedBy)
        .Concat(issue.Reproduction?.MustPass ?? [])
        .Union(ListDense(issue, files), StringComparer.Ordinal);

    private static IEnumerable<string> ListDense(KnownIssue issue, ReproFiles files)
    {
        if (files.FindRequests(issue) is { } file)
        {
            return file.Rows.Select(row => row.Protocol switch
            {
                RequestTable.Redis => file.Groups > 1 ? Groups : Redis,
                RequestTable.Dynamo or RequestTable.Sqs or RequestTable.S3 => Aws,
                _ => Cluster,
            });
        }

        if (issue.ReproducedBy is not { } name)
            return [];
        var plan = files.FindScenario(issue)?.PlanOf(1, Overrides.None)
            ?? ReproFiles.PlanBuiltIn(name, 1, Overrides.None);
        return [name is Redis or Aws ? name : plan.Settings.GroupCount > 1 ? Groups : Cluster];
    }
}
