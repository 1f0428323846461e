using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Jobs.CodeCoverage;

/// <summary>Reads the counters of a <c>-cover</c> build with <c>go tool covdata</c>. Each block is a branch.</summary>
internal static partial class GoCounters
{
    /// <summary>The timeout of <c>go tool covdata</c>, which Go may have to compile first.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    [GeneratedRegex(@"^(?<file>.+):(?<line>[0-9]+):\s+(?<name>\S+)", RegexOptions.Multiline, 1000)]
    private static partial Regex Function { get; }

    [GeneratedRegex(@"^(?<file>.+):(?<line>[0-9]+)\.[0-9.,]+ [0-9]+ (?<count>[0-9]+)$", RegexOptions.Multiline, 1000)]
    private static partial Regex Block { get; }

    public static bool AreIn(string folder) =>
        Directory.Exists(folder) && Directory.EnumerateFiles(folder, "covmeta.*").Any();

    /// <exception cref="BadInputException">The counters are missing, unreadable or from several builds.</exception>
    public static async Task<List<CoveredLine>> ReadAsync(IReadOnlyList<string> folders, CancellationToken stop)
    {
        if (folders.FirstOrDefault(folder => !Directory.EnumerateFiles(folder, "covcounters.*").Any()) is { } empty)
        {
            throw new BadInputException(
                $"{empty} has no Go counters: build the node with -cover, and let it exit on SIGTERM "
                + "(see docs/regressions.md).");
        }

        RequireOneBuild(folders);
        var input = $"-i={string.Join(',', folders)}";
        return Parse(await RunAsync(["func", input], stop), await RunAsync(["textfmt", input, "-o=/dev/stdout"], stop));
    }

    /// <summary>Parses <c>covdata</c> output, assigning each block to the nearest preceding function.</summary>
    internal static List<CoveredLine> Parse(string functions, string blocks)
    {
        var starts = Function.Matches(functions).OrderBy(LineOf).ToLookup(
            match => match.Groups["file"].Value,
            match => (Line: LineOf(match), Name: match.Groups["name"].Value),
            StringComparer.Ordinal);
        return
        [
            .. from block in Block.Matches(blocks)
               let file = block.Groups["file"].Value
               let line = LineOf(block)
               let name = starts[file].LastOrDefault(start => start.Line <= line).Name ?? "(file)"
               select new CoveredLine(file, name, line, 1, block.Groups["count"].Value == "0" ? 0 : 1),
        ];

        static int LineOf(Match match) => int.Parse(match.Groups["line"].ValueSpan, CultureInfo.InvariantCulture);
    }

    /// <summary>Rejects counters from several builds, for which Go would count moved blocks repeatedly.</summary>
    private static void RequireOneBuild(IReadOnlyList<string> folders)
    {
        var builds = folders.SelectMany(folder => Directory.EnumerateFiles(folder, "covmeta.*"))
            .OrderByDescending(File.GetLastWriteTimeUtc)
            .Select(file => Path.GetExtension(file))
            .Distinct(StringComparer.Ordinal)
            .ToList();
        if (builds.Count > 1)
        {
            throw new BadInputException(
                $"The Go counters are from {builds.Count} builds, which cannot be added up: move those of one build to "
                + $"a folder of their own (the newest are cov*{builds[0]}*).");
        }
    }

    private static async Task<string> RunAsync(string[] arguments, CancellationToken stop)
    {
        using var go = Start(arguments);
        var (output, error) = (go.StandardOutput.ReadToEndAsync(stop), go.StandardError.ReadToEndAsync(stop));
        await go.WaitForExitAsync(stop).WaitAsync(Timeout, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!go.HasExited)
        {
            go.Kill(entireProcessTree: true);
            stop.ThrowIfCancellationRequested();
            throw new BadInputException("go tool covdata took too long: merge the counters with it first.");
        }

        return go.ExitCode == 0 ? await output : throw new BadInputException(
            $"go tool covdata failed ({ErrorLine.Of(await error)}): use the version of Go that built the node.");
    }

    private static Process Start(string[] arguments)
    {
        try
        {
            return Process.Start(new ProcessStartInfo("go", ["tool", "covdata", .. arguments])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
        }
        catch (Win32Exception exception)
        {
            throw new BadInputException("Go counters are read with go tool covdata: put go on the PATH.", exception);
        }
    }
}
