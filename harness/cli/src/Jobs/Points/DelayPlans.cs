using System.Collections;
using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>Creates plans that inject delays at instrumentation points.</summary>
internal static class DelayPlans
{
    public const int RepeatedRuns = 4;

    private const string Step = "delays";

    /// <summary>Returns the run's plan with delays on all nodes for its whole duration.</summary>
    public static (string Name, Plan Plan) AddDelays(CampaignRun run, IReadOnlyList<Point> points)
    {
        var stride = (points.Count + DelayAtPoints.MaxPoints - 1) / DelayAtPoints.MaxPoints;
        var fault = new DelayAtPoints
        {
            Targets = NodeIds.All(run.Plan.Settings.Nodes),
            At = [.. points.Where((_, index) => index % stride == 0).Select(point => point.Site.Name)],
            Optional = true,
        };
        var steps = new PlanBuilder();
        steps.Inject(fault, new Trigger(), id: Step);
        foreach (var step in run.Plan.Steps)
            steps.Add(step);
        steps.Heal(Step, new Trigger { After = [.. steps.Steps.Select(step => step.Id)] });
        return ($"{run.Name}-delayed", run.Plan with { Steps = steps.Steps });
    }

    /// <summary>Plans delayed reruns, greedily choosing the runs that cover the most changed statements.</summary>
    public static IEnumerable<(string Name, Plan Plan)> DelayChange(
        IEnumerable<(CampaignRun Run, BitArray Executed)> runs, ImmutableArray<Point> changed)
    {
        var candidates = runs
            .Select(one => (one.Run, Points: changed.RemoveAll(point => !one.Executed[point.Id])))
            .Where(one => !one.Points.IsEmpty)
            .OrderBy(one => one.Run.Id, StringComparer.Ordinal)
            .ToList();
        var covered = new HashSet<Point>();
        for (var left = Math.Min(RepeatedRuns, candidates.Count); left > 0; left--)
        {
            var best =
                candidates.MaxBy(one => (one.Points.Count(point => !covered.Contains(point)), one.Points.Length));
            candidates.Remove(best);
            covered.UnionWith(best.Points);
            yield return AddDelays(best.Run, best.Points);
        }
    }

    /// <summary>
    /// Selects a chunk of the instrumentation points, rotating through all chunks as <c>turn</c> increases.
    /// </summary>
    public static Point[] SelectPart(PointTable table, ulong turn)
    {
        var parts = table.Points.Chunk(DelayAtPoints.MaxPoints).ToList();
        return parts[(int)(turn % (ulong)parts.Count)];
    }
}
