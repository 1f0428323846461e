using System.Diagnostics;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Measures the storage envelope's overhead over the raw cipher. Runs the node's <c>admin encryption
/// bench-envelope</c>, because the suite links no node code.
/// </summary>
internal sealed class EnvelopeBench(NodeBenchOptions options, TextWriter output)
{
    private const double Goal = 0.8;
    private const string Unknown = "?";

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var fields = await MeasureAsync(cancellationToken);
        if (fields is null)
        {
            output.WriteLine("  envelope           this node has no envelope benchmark");
            return;
        }

        output.WriteLine(
            $"  envelope           {fields("seal_open_per_second")} encrypt/decrypt pairs per second, "
            + $"{fields("ratio")} of raw AesGcm (target {Goal:0.0}), {fields("ratio_without_aad")} of raw AesGcm "
            + "without AAD");
    }

    /// <summary>
    /// Runs the node's benchmark and returns a lookup of its <c>name=value</c> output, or null if it fails.
    /// </summary>
    private async Task<Func<string, string>?> MeasureAsync(CancellationToken cancellationToken)
    {
        var node = await Process.RunAndCaptureTextAsync(
            options.NodeBinary,
            ["admin", "encryption", "bench-envelope", "--value-bytes", $"{options.ValueBytes}"],
            cancellationToken);
        if (node.ExitStatus.ExitCode != 0)
            return null;
        var fields = node.StandardOutput.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
            .Select(word => word.Split('='))
            .Where(pair => pair.Length == 2)
            .ToDictionary(pair => pair[0], pair => pair[1]);
        return name => fields.GetValueOrDefault(name, Unknown);
    }
}
