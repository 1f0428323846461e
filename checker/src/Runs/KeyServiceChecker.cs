using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>Checks that serving clients causes no calls to the key service.</summary>
internal sealed class KeyServiceChecker : IChecker
{
    public const string Title = "key-service-calls";

    /// <summary>The calls allowed per node and second, for health checks and token renewals.</summary>
    private const int CallsPerSecond = 1;

    /// <summary>
    /// The check needs this many successful requests per allowed key service call. A node that calls the service on
    /// every read then exceeds the allowance.
    /// </summary>
    private const int Margin = 3;

    public string Name => Title;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var (findings, calls, requests) = (new List<Finding>(), 0L, 0L);
        foreach (var entry in run.Timeline)
        {
            if (entry.Data is not KeyServiceCounted count)
                continue;
            var begin = entry.Time - (count.Seconds * 1_000_000_000L);
            var served =
                run.History.Count(one => one.Type == OperationType.Ok && one.Time >= begin && one.Time <= entry.Time);
            var allowed = CallsPerSecond * count.Seconds * run.Nodes.Length;
            (calls, requests) = (calls + count.Calls, requests + served);
            if (count.Calls > allowed)
            {
                var message = $"The nodes called the key service {count.Calls} times while they served {served} "
                    + $"requests in {count.Seconds} s; at most {allowed} calls are allowed.";
                findings.Add(new Finding(ResourceKinds.KeyServiceOverused, message) { Time = entry.Time });
            }
            else if (served < Margin * allowed)
            {
                var message = $"Only {served} requests succeeded while the calls to the key service were counted.";
                findings.Add(new Finding(CoverageKinds.FewReads, message) { IsDoubt = true });
            }
        }

        var verdict = findings.Exists(one => !one.IsDoubt) ? Verdict.Invalid
            : findings.Count > 0 ? Verdict.Unknown
            : Verdict.Valid;
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("calls", calls).Add("requests", requests);
        return new CheckResult(Name, verdict, [.. findings], looked);
    }
}
