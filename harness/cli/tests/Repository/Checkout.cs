using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>The checkout that the tests were built from.</summary>
internal static class Checkout
{
    public static string Root { get; } = FindRoot();

    /// <summary>Runs a program in the checkout, outside any make that runs the tests.</summary>
    public static async Task<(int Code, string Output)> RunAsync(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false,
            WorkingDirectory = Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var inherited in (string[])["MAKEFLAGS", "MFLAGS", "MAKELEVEL"])
            start.Environment.Remove(inherited);
        using var process = Process.Start(start)!;
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return (process.ExitCode, await output + await error);
    }

    /// <summary>The words that a shell makes of a command line.</summary>
    public static async Task<string[]> SplitAsync(string line) =>
        (await RunAsync("bash", "-c", $"printf '%s\\0' {line}")).Output.Split('\0')[..^1];

    private static string FindRoot([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(thisFile)!, "../../../.."));
}
