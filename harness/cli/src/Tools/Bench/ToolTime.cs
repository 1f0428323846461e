using System.Diagnostics;
using System.Globalization;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>Times a shell command on a file with bash's <c>time</c>.</summary>
internal static class ToolTime
{
    /// <param name="command">The command; <c>$1</c> is the file.</param>
    /// <exception cref="BadInputException">The command is not there.</exception>
    public static async Task<ScanTime> OfAsync(string command, string file, CancellationToken cancellationToken)
    {
        var script = $"export LC_ALL=C; TIMEFORMAT='%R %U %S'; time {command}; true";
        var bash = await Process.RunAndCaptureTextAsync("bash", ["-c", script, "bench", file], cancellationToken);
        var text = bash.StandardError;
        var words = text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
        if (words.Length != 3)
            throw new BadInputException($"cannot time '{command}': {text.Split('\n')[0]}");
        var seconds = Array.ConvertAll(words, word => double.Parse(word, CultureInfo.InvariantCulture));
        return new ScanTime(TimeSpan.FromSeconds(seconds[0]), TimeSpan.FromSeconds(seconds[1] + seconds[2]));
    }
}
