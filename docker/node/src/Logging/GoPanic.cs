using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using System.Text;

namespace Elastickv.Node.Logging;

/// <summary>Ends the process as an unrecovered panic ends a Go program: a stack on stderr, and exit code 2.</summary>
internal static class GoPanic
{
    public const int ExitCode = 2;

    private static readonly Lock Writing = new();

    /// <summary>Formats a panic with the stack of one goroutine.</summary>
    /// <param name="message">What follows <c>panic: </c>.</param>
    /// <param name="frames">Function and source position of each frame, innermost first.</param>
    public static string Format(string message, params ReadOnlySpan<(string Function, string Position)> frames)
    {
        var text = new StringBuilder($"panic: {message}\n\ngoroutine 71 [running]:\n");
        foreach (var (function, position) in frames)
            text.Append(function).Append("\n\t").Append(position).Append('\n');
        return text.ToString();
    }

    /// <summary>
    /// Writes the text and exits at once. No shutdown handler runs, so no request is answered any more.
    /// </summary>
    [DoesNotReturn]
    public static void Crash(string text)
    {
        lock (Writing)
        {
            Console.Error.Write(text.EndsWith('\n') ? text : text + '\n');
            Console.Error.Flush();
            if (!OperatingSystem.IsWindows())
                ExitImmediately(ExitCode);
            Environment.Exit(ExitCode);
        }
    }

    [DllImport("libc", EntryPoint = "_exit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern void ExitImmediately(int status);
}
