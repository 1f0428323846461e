using System.Globalization;
using Elastickv.Jepsen.Cli.Jobs.Costs;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Prints the throughput table of <c>bench node</c>, with ratios to the unencrypted cluster and to upstream elastickv
/// as measured on two cores.
/// </summary>
internal static class Report
{
    private const double UpstreamSets = 350;
    private const double UpstreamGetsLeast = 20_000;
    private const double UpstreamGetsMost = 30_000;

    public static async Task WriteClearAsync(TextWriter output, LoadResult sets, LoadResult gets)
    {
        output.WriteLine("                     per second   median       p99   refused   ratio");
        await WriteAsync(
            output, "SET unencrypted", sets, $"{sets.PerSecond / UpstreamSets:0.0} x upstream's {UpstreamSets:0}");
        await WriteAsync(
            output,
            "GET unencrypted",
            gets,
            $"{gets.PerSecond / UpstreamGetsMost:0.0} to {gets.PerSecond / UpstreamGetsLeast:0.0} x upstream's {UpstreamGetsMost:0} to {UpstreamGetsLeast:0}");
    }

    public static async Task WriteSealedAsync(TextWriter output, LoadResult sets, LoadResult gets, LoadResult clearSets, LoadResult clearGets)
    {
        await WriteAsync(output, "SET encrypted", sets, Ratio(sets, clearSets));
        await WriteAsync(output, "GET encrypted", gets, Ratio(gets, clearGets));
    }

    public static async Task WriteClientsAsync(TextWriter output, (LoadResult Sets, LoadResult Gets) raw, (LoadResult Sets, LoadResult Gets) library)
    {
        await WriteAsync(output, "SET, raw client", raw.Sets, "");
        await WriteAsync(output, "GET, raw client", raw.Gets, "");
        await WriteAsync(output, "SET, StackExchange", library.Sets, Ratio(library.Sets, raw.Sets, "raw client's"));
        await WriteAsync(output, "GET, StackExchange", library.Gets, Ratio(library.Gets, raw.Gets, "raw client's"));
    }

    private static string Ratio(LoadResult result, LoadResult other, string of = "unencrypted") => string.Create(
        CultureInfo.InvariantCulture,
        $"{result.PerSecond / other.PerSecond:P0} of the {of} throughput, p99 {result.P99 / other.P99:P0}");

    private static Task WriteAsync(TextWriter output, string name, LoadResult result, string ratio) => output.WriteLineAsync(string.Create(
        CultureInfo.InvariantCulture,
        $"  {name,-18} {result.PerSecond,10:0} {result.Median.TotalMilliseconds,6:0.0} ms {result.P99.TotalMilliseconds,6:0.0} ms {result.Refused,8}   {ratio}"));
}
