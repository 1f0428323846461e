using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>What the node writes to its log. The reports of Go's runtime are parsed where they are read.</summary>
internal static partial class LogLines
{
    /// <summary>Precedes the error with which the process ends.</summary>
    public const string ServeError = " failed to serve: ";

    public const string BecameLeader = "became leader at term", RestoredSnapshot = "restored snapshot [index: ";

    public const string StaleSidecar = "raft_applied_index is behind", NoKek = "no KEK source";

    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    /// <summary>Matches the line with which a node halts because of an error.</summary>
    [GeneratedRegex(@"(?<![./])\bhalt(s|ing)?\b|shutting down due to error", Options, Timeout)]
    public static partial Regex Halt { get; }

    /// <summary>Matches a line that explains why a node's Raft engine has stopped, with or without an error.</summary>
    [GeneratedRegex("halt|engine shutting down|engine stopped", RegexOptions.IgnoreCase, Timeout)]
    public static partial Regex EngineStop { get; }

    /// <summary>Matches a clause of an error that says only that the node stops, and not why.</summary>
    [GeneratedRegex(@"\bhalt(s|ing|ed)?\b|\bstopped\b|failed to (serve|start)|shutting down", Options, Timeout)]
    public static partial Regex Stopping { get; }

    [GeneratedRegex("unknown key|sidecar.*(no such file|missing|not found)", Options, Timeout)]
    public static partial Regex MissingKeys { get; }

    /// <summary>Matches the errors of Go's flag package and the node's checks of how flags combine.</summary>
    [GeneratedRegex(
        "flag provided but not defined: -|flag needs an argument: -|bad flag syntax: "
            + @"|invalid (boolean )?value .*for (flag )?-\w|\bflags? --\w+ "
            + @"(and --\w+ are mutually|requires|cannot be combined|must include|is required|local address)",
        Options,
        Timeout)]
    public static partial Regex RejectedFlag { get; }

    /// <summary>Matches a routine line from slog, the Raft library or Pebble.</summary>
    [GeneratedRegex(
        @"^\S+ \S+ +((DEBUG|INFO|(?<warning>WARN)|(?<error>ERROR)):? |\[JOB |Found \d+ WALs|- \d+: )",
        Options,
        Timeout)]
    public static partial Regex Background { get; }

    /// <summary>Lines that depend on timing: the Raft library's, Pebble's, and those about absent peers.</summary>
    [GeneratedRegex(@"^raft|\[JOB |outbound dispatch failed|attempt failed", Options, Timeout)]
    public static partial Regex Noise { get; }

    /// <summary>Checks whether a running node's line is an error, or neither routine nor noise.</summary>
    public static bool MayExplain(string line) => Background.Match(line) is var match
        && (match.Groups["error"].Success
            || (!Noise.IsMatch(line) && (!match.Success || match.Groups["warning"].Success)));
}
