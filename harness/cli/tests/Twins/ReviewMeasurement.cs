using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Tests.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

/// <summary>Measures <c>judge</c> and <c>approve</c> on a real pull request's lives, and ten times as many.</summary>
[Explicit("It measures, and asserts no time: make bench runs it.")]
[Category("Measurement")]
internal sealed class ReviewMeasurement
{
    private const int Factor = 10;

    [Test]
    public async Task MeasureReview([Values("judge", "approve")] string command)
    {
        using var folder = TemporaryFolder.Create("review");
        var lines = RecordedChanges.ListLines("keeps-epochs");
        var trials = lines[1..^1];

        // The copies are other lives, because each begins with more writes.
        var many = Enumerable.Range(0, Factor).SelectMany(count => trials.Select(line => Lengthen(line, count)));
        var small = await TimeAsync(command, RecordedChanges.Write($"{folder.Path}/1", lines));
        var large = await TimeAsync(command, RecordedChanges.Write($"{folder.Path}/2", [lines[0], .. many, lines[^1]]));

        await TestContext.Progress.WriteLineAsync($"  lives: {command} takes {small:0.0} CPU s for {trials.Length} "
            + $"trials, and {large / small:0.0} times that for {Factor} times as many");
    }

    private static string Lengthen(string line, int writes)
    {
        var trial = JsonNode.Parse(line)!;
        var steps = $"{trial["life"]}".Split(", ");
        trial["life"] = string.Join(", ", [steps[0], .. Enumerable.Repeat("write", writes), .. steps[1..]]);
        return trial.ToJsonString();
    }

    /// <summary>Returns the CPU seconds of a new process, which the shell reports for its children.</summary>
    private static async Task<double> TimeAsync(string command, string log)
    {
        await File.WriteAllTextAsync($"{log}.txt", "");
        using var shell = Process.Start(new ProcessStartInfo(
            "bash",
            [
                "-c", "TIMEFORMAT='%U %S'; { time \"$@\" | tail -n 1; } 2>&1", "-", BuiltPrograms.Suite, command, log,
                "--approved-changes", $"{log}.txt", "--known-issues", "elastickv",
            ])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        var output = (await shell.StandardOutput.ReadToEndAsync()).TrimEnd().Split('\n');
        Assert.That(output[0], Does.Contain(command == "judge" ? "a review" : "written"));
        return output[^1].Split(' ').Sum(time => double.Parse(time, CultureInfo.InvariantCulture));
    }
}
