using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Finds and classifies the unrequested exits and refused starts of a run.</summary>
internal static partial class NodeStops
{
    /// <summary>The exit code of Go's flag package for a bad command line. A panic has it too.</summary>
    private const int UsageCode = 2;

    /// <summary>The exit code with which Go's race detector ends a process.</summary>
    private const int RaceCode = 66;

    /// <summary>
    /// The labels of the sabotaged starts that a node must refuse, such as a start with the wrong KEK.
    /// </summary>
    public static ImmutableArray<string> TamperedStarts { get; } =
    [
        StartReason.WipedSidecar,
        StartReason.OlderSidecar,
        StartReason.ForgedSidecar,
        StartReason.WrongKek,
        StartReason.DroppedFlags,
        StartReason.NoKeyService,
    ];

    public static ImmutableArray<NodeStop> Of(RunRecord run)
    {
        var stops = ImmutableArray.CreateBuilder<NodeStop>();
        var logs = new NodeLogs(run);
        var seen = new Dictionary<(string?, string), int>();
        foreach (var happened in run.Timeline)
        {
            var (code, message, output) = happened.Data switch
            {
                NodeExited exit => (exit.ExitCode, exit.Message ?? "", exit.Output),
                NodeStarted { Result: StartResult.Refused } start => (start.ExitCode, start.Message ?? "", start.Output),
                _ => ((int?)null, (string?)null, ImmutableArray<string>.Empty),
            };
            if (message is null)
                continue;
            var node = happened.Nodes.FirstOrDefault();
            var ordinal = seen.GetValueOrDefault((node, message));
            seen[(node, message)] = ordinal + 1;
            var error = FindCrash(output.IsDefaultOrEmpty ? [message] : output, code)
                ?? (FatalReports.IsStackLine(message) ? logs.FindCrash(node, message, ordinal) : null)
                ?? Describe(code, FatalLine.Find(output, code) ?? message);
            stops.Add(new NodeStop(happened, code, error, Classify(run, happened, code, error)));
        }

        return stops.ToImmutable();
    }

    /// <summary>Determines why a process ended, using only its exit code and last output.</summary>
    public static NodeError ReadError(int code, ImmutableArray<string> output, string lastLine) =>
        FindCrash(output, code) ?? Describe(code, FatalLine.Find(output, code) ?? lastLine);

    /// <summary>Whether the node runs on files that a fault has damaged or rolled back, which lasts until it is wiped.</summary>
    public static bool HasSpoiltDisk(RunRecord run, string? node, long time) =>
        run.Timeline.LastOrDefault(happened =>
            happened is { Kind: RunEventKind.NodeStart, Name: StartReason.SpoiltDisk or StartReason.Newcomer }
            && happened.Time <= time && happened.Nodes.FirstOrDefault() == node)?.Name == StartReason.SpoiltDisk;

    /// <summary>Whether the node has started successfully after a moment.</summary>
    public static bool StartedAfter(RunRecord run, string? node, long? time) =>
        run.Timeline.Any(happened =>
            happened.Time > time && happened.Nodes.FirstOrDefault() == node && happened.Data is NodeStarted { Result: StartResult.Ready });

    private static NodeError? FindCrash(ImmutableArray<string> output, int? code) =>
        FatalReports.Parse(output).LastOrDefault(error => error.IsCrash && (!error.IsRace || code == RaceCode));

    /// <summary>
    /// Builds an error from a node's last message. If a signal ended the process, the signal identifies the error.
    /// Otherwise, the exit code identifies it if the message is a stack line or has no words.
    /// </summary>
    private static NodeError Describe(int? code, string message)
    {
        var error = NodeError.Of(message) with { IsCrash = FatalReports.IsStackLine(message) };
        if (new NodeExited(code, null).Signal is { } signal)
            return error with { Signature = $"signal {signal}" };
        return error.IsCrash || error.Signature.Length == 0 ? error with { Signature = $"exit {code}".TrimEnd() } : error;
    }

    /// <summary>A fault excuses an exit only while it lasts, and a crash only by failing the node's writes.</summary>
    private static bool IsExcused(RunRecord run, RunEvent happened, bool hasCrashed) => happened.Name switch
    {
        StartReason.KillSwitch => !hasCrashed,
        ExitReason.Excused => Period.Faults(run.Timeline).Any(fault => fault.Covers(happened.Time)
            && (!hasCrashed || (fault.Does(FaultActions.FailsWrites) && fault.Nodes.Intersect(happened.Nodes).Any()))),
        _ => false,
    };

    private static NodeStopKind Classify(RunRecord run, RunEvent happened, int? code, NodeError error)
    {
        // The suite kills a node that has halted, after asking it for its stacks.
        var isKilled = new NodeExited(code, null).Signal == NodeExited.SigKill;
        var hasCrashed = error.IsCrash && code is not null && !isKilled;
        if (happened.Name is ExitReason.Host || IsExcused(run, happened, hasCrashed))
            return NodeStopKind.Allowed;
        if (HasSpoiltDisk(run, happened.Nodes.FirstOrDefault(), happened.Time))
            return NodeStopKind.Allowed;
        if (isKilled)
            return NodeStopKind.Killed;
        if (happened.Kind != RunEventKind.NodeStart)
            return NodeStopKind.Unprovoked;

        // Leaving flags out is a fault of its own, and a complaint about flags is the refusal that it asks for.
        var complains = code == UsageCode
            || (happened.Name != StartReason.DroppedFlags && FlagError().IsMatch(ErrorSignature.Innermost(error.Text)));
        if (complains && !error.IsCrash)
            return NodeStopKind.WrongFlags;

        // A crash also keeps a node from starting, but shows that a check is missing.
        var isOrderly = code is null or FatalLine.ExitCode;
        return isOrderly && TamperedStarts.Contains(happened.Name) ? NodeStopKind.Demanded : NodeStopKind.Unprovoked;
    }

    [GeneratedRegex(
        @"(^|: )flag (--?\w|provided|needs)|^invalid .* for flag -",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FlagError();
}
