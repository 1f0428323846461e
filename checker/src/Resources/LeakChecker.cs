using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>Checks whether an idle node's resource usage grows with each cycle of identical work.</summary>
internal sealed class LeakChecker : IChecker
{
    public const string Title = "leaks";

    /// <summary>The bytes of a Raft entry in memory, with a value of the default size.</summary>
    private const int EntryOverhead = 512;

    public string Name => Title;

    /// <summary>How many entries the nodes' settings let a Raft log hold.</summary>
    internal ulong LogEntries { get; init; }

    /// <summary>The bytes of each written value; 0 for the default.</summary>
    internal int ValueSize { get; init; }

    /// <summary>
    /// The most heap bytes that the Raft log can account for, if each entry is held both encoded and decoded.
    /// </summary>
    private double LogBytes => 2.0 * LogEntries * (EntryOverhead + ValueSize);

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var (findings, untested) = (new List<Finding>(), new List<Untested>());
        var looked = ImmutableSortedDictionary<string, long>.Empty;
        foreach (var (node, rule) in run.Nodes.SelectMany(_ => LeakRule.All, (node, rule) => (node, rule)))
        {
            var series = ReadSeries(run, node, rule);
            if (series.Count >= LeakRule.MinCheckpoints)
            {
                var name = rule.Name.Replace(' ', '-') + "-samples";
                looked = looked.SetItem(name, looked.GetValueOrDefault(name) + series.Count);
                if (CheckTrend(node, rule, series) is { } finding)
                    findings.Add(finding);
            }
            else if (rule.Profile is not null && series.Count == 0
                && ReadSeries(run, node, LeakRule.Threads) is [{ PprofEnabled: false }, ..])
            {
                const string Why = "the node serves no profiles, so its heap and goroutines were not checked for leaks";
                untested.Add(new Untested(UntestedReason.NotApplicable, "pprof", Why));
            }
            else if (!findings.Exists(finding => finding.Is(ResourceKinds.TooFewCheckpoints)))
            {
                var why = $"{node} has {series.Count} checkpoints of its {rule.Name} since its last start, and "
                    + $"{LeakRule.MinCheckpoints} are needed"
                    + (rule.Profile is not null && series.Count == 0 ? "; it served no profile" : "");
                untested.Add(new Untested(UntestedReason.NotReached, Title, why));
                findings.Add(new Finding(
                    ResourceKinds.TooFewCheckpoints, $"{why}.")
                { IsDoubt = true, Subject = Title });
            }
        }

        var verdict = findings.Select(finding => finding.IsDoubt ? Verdict.Unknown : Verdict.Invalid)
            .Append(Verdict.Valid).Max();
        return new CheckResult(Name, verdict, [.. findings], looked) { NotTested = [.. untested.Distinct()] };
    }

    /// <summary>Attaches the profile stacks that grew to each cause that is a leak.</summary>
    public static ImmutableArray<Cause> AddStacks(RunRecord run, ImmutableArray<Cause> causes) =>
        [.. causes.Select(cause => AddStacks(run, cause))];

    private static Cause AddStacks(RunRecord run, Cause cause)
    {
        if (LeakRule.All.FirstOrDefault(known => known.Kind == cause.First.Kind) is not { } rule)
            return cause;
        var series = ReadSeries(run, cause.First.Node!, rule);
        var stacks =
            from stack in rule.FindGrownStacks(series[0], series[^1])
            select new CallStack($"{rule.Format(stack.Amount)} more {rule.Name} on {cause.First.Node}", stack.Frames);
        return cause with { Stacks = [.. stacks] };
    }

    private static List<ResourcesMeasured> ReadSeries(RunRecord run, string node, LeakRule rule)
    {
        var own = run.Timeline.Where(entry => entry.Nodes.Contains(node)).Select(entry => entry.Data).ToList();
        var sinceStart = own.Skip(own.FindLastIndex(data => data is NodeStarted));
        return [.. sinceStart.OfType<ResourcesMeasured>().Where(at => rule.Read(at) is not null)];
    }

    private Finding? CheckTrend(string node, LeakRule rule, List<ResourcesMeasured> series)
    {
        var values = series.ConvertAll(at => rule.Read(at)!.Value);
        var (trend, steps) = (rule.FindTrend(values), LeakRule.FindSteps(values));
        if (trend == Trend.Level)
            return null;
        var doubt = trend switch
        {
            _ when rule == LeakRule.Heap && steps.Sum() <= LogBytes =>
                $"by no more than the {LogEntries} entries that its Raft log may keep in memory",
            Trend.Creeping => "slowly, but again and again",
            Trend.Stepped => "in large steps",
            Trend.Slowing => "by less and less",
            _ => null,
        };
        var message = $"The {rule.Name} of {node} grew {doubt ?? $"by {rule.Format(LeakRule.Median(steps))} per cycle"}"
            + $": {string.Join(", ", values.Select(rule.Format))}.";
        if (rule.Profile is { } profile && series is [{ Profiles: { } first }, .., { Profiles: { } last }])
            message += $" In the run's folder: go tool pprof -base {first}/{profile}.pb.gz {last}/{profile}.pb.gz";
        if (doubt is not null)
            return new Finding(ResourceKinds.PossibleLeak, message) { Node = node, IsDoubt = true };
        var site = rule.FindGrownStacks(series[0], series[^1]).FirstOrDefault()?.Site;
        return new Finding(rule.Kind, message) { Node = node, Variant = site };
    }
}
