using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Compares a node's encryption metrics (spec §12.6) with its sidecar, and with reads that have failed.
/// </summary>
internal static class MetricProbes
{
    public static async Task RunAsync(Prober prober, bool hasFailedReads)
    {
        var (_, _, target, stop) = prober;

        // The node samples some metrics only every few seconds.
        var answers = await prober.RepeatAsync(
            ReadAsync, all => all.TrueForAll(one => (one.Answer.Expected ?? one.Answer.Answer) == one.Answer.Answer));
        foreach (var (probe, answer) in answers)
            prober.Record(target, probe, answer);

        async Task<List<(Probe Probe, ProbeAnswered Answer)>> ReadAsync()
        {
            if (target.Meter is not { } meter
                || await meter.ReadMetricsAsync(stop) is not { } page
                || await SidecarKeys.ReadAsync(target, stop) is not { } sidecar)
            {
                return [(Probes.KeyMetrics, new(ProbeResult.Unsupported, "the node did not serve /metrics"))];
            }

            var found = CompareKeys(page, sidecar).Select(answer => (Probes.KeyMetrics, answer)).ToList();
            if (hasFailedReads)
                found.Add((Probes.FailureMetric, Compare(page, "decrypt_failures_total", "", expected: null)));
            return found;
        }
    }

    public static IEnumerable<ProbeAnswered> CompareKeys(string page, Sidecar sidecar) =>
    [
        Compare(page, "active_dek_id", "purpose=\"storage\"", sidecar.ActiveStorage),
        Compare(page, "active_dek_id", "purpose=\"raft\"", sidecar.ActiveRaft),
        Compare(page, "sidecar_raft_index", "", sidecar.RaftAppliedIndex),
    ];

    /// <summary>
    /// Checks that a metric's samples with <c>label</c> sum to <c>expected</c>, or to more than 0 if <c>expected</c> is
    /// null.
    /// </summary>
    private static ProbeAnswered Compare(string page, string series, string label, ulong? expected)
    {
        var name = MetricNames.Encryption + series;
        if (!page.Contains(name, StringComparison.Ordinal))
            return new(ProbeResult.Unsupported, $"/metrics has no {name}");
        var sum = page.Split('\n')
            .Where(line => line.Split('{', ' ')[0] == name && line.Contains(label, StringComparison.Ordinal))
            .Sum(line => double.TryParse(line.Split(' ')[^1], CultureInfo.InvariantCulture, out var value) ? value : 0);
        var (shown, right) = ($"{name} {(ulong)sum}", expected is null ? $"{name} above 0" : $"{name} {expected}");
        return new(ProbeResult.Accepted, shown) { Expected = expected is null && sum > 0 ? shown : right };
    }
}
