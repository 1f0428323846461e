using System.Collections.Immutable;
using System.Diagnostics;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <param name="Program">Path of the executable.</param>
/// <param name="Arguments">Its arguments, without the program itself.</param>
/// <param name="Folder">Its working folder.</param>
/// <param name="Environment">Variables set on top of the suite's own.</param>
internal sealed record ProcessCommand(
    string Program, ImmutableArray<string> Arguments, string Folder, ImmutableDictionary<string, string> Environment)
{
    /// <summary>Whether this is a user's own program, to which <see cref="ChildEnvironment"/> does not apply.</summary>
    internal bool KeepsCallerEnvironment { get; init; }

    /// <summary>
    /// Starts the program with both outputs redirected and no input. It dies with the suite. Its own session shields it
    /// from Ctrl-C, so that the suite can heal faults and check the run first.
    /// </summary>
    /// <exception cref="System.ComponentModel.Win32Exception">It cannot be started at all.</exception>
    public Process Start()
    {
        string[] words = [.. KeepsCallerEnvironment ? [] : ChildEnvironment.UsualUmask, Program, .. Arguments];
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            WorkingDirectory = Folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StartDetached = true,
            KillOnParentExit = true,
        };
        if (!KeepsCallerEnvironment)
            ChildEnvironment.Normalize(start.Environment);
        foreach (var (name, value) in Environment)
            start.Environment[name] = value;
        return Process.Start(start)!;
    }
}
