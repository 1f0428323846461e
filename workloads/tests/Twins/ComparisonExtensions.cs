using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

internal static class ComparisonExtensions
{
    public static async Task<TwinReport> RunAsync(
        this TwinComparison comparison, TwinReport report, TimeSpan duration, CancellationToken stop) =>
        await (await comparison.BeginAsync(report, duration, stop))();
}
