using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>How fast <c>check</c> reads and judges a long history of each workload, for <c>make bench</c>: what clients did to a store in memory, as a run records it.</summary>
[Explicit("It measures, and asserts no time: make bench runs it.")]
[Category("Measurement")]
internal sealed class HistoryMeasurement
{
    private const int Operations = 1_000_000;
    private const int OperationsAtOnce = 1 << 10;

    private static IEnumerable<WorkloadKind> Kinds => WorkloadCatalogue.All;

    [Test]
    public async Task Measure([ValueSource(nameof(Kinds))] WorkloadKind kind)
    {
        var path = Path.GetTempFileName();
        try
        {
            await RecordAsync(kind, path);
            foreach (var model in DocumentedModels.Of(kind.Name))
                await CheckAsync(kind, path, model);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static async Task RecordAsync(WorkloadKind kind, string path)
    {
        using var writer = HistoryWriter.Create(path);
        var waiting = new List<Operation>();
        await Rehearsal.RecordAsync(kind, Operations, operation =>
        {
            waiting.Add(operation);
            if (waiting.Count == OperationsAtOnce)
                Flush();
        });
        Flush();

        void Flush()
        {
            writer.Append([.. waiting]);
            waiting.Clear();
        }
    }

    private static async Task CheckAsync(WorkloadKind kind, string path, string[] model)
    {
        var arguments = new ProcessStartInfo(
            Path.Combine(DocumentedModels.Root, "artifacts/bin/elastickv-jepsen"),
            ["check", "--json", "--timeout", "600", "--memory", "8192", "--model", .. model, path])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        };
        using var check = Process.Start(arguments)!;
        var answer = JsonElement.Parse(await check.StandardOutput.ReadToEndAsync());
        await check.WaitForExitAsync();
        var (parse, bytes) = (answer.GetProperty("parseSeconds").GetDouble(), new FileInfo(path).Length);
        await TestContext.Progress.WriteLineAsync(string.Create(
            CultureInfo.InvariantCulture,
            $"  history of {kind.Name,-12} {model[0],-14} {answer.GetProperty("events"),8} events  {bytes / 1e6,5:0} "
                + $"MB  read in {parse,6:0.00} s, {bytes / parse / 1e6,4:0} MB/s  judged in "
                + $"{answer.GetProperty("checkSeconds").GetDouble(),6:0.00} s  {answer.GetProperty("verdict")}"));
        Assert.That(answer.GetProperty("verdict").GetString(), Is.EqualTo("valid"), $"{answer}");
    }
}
