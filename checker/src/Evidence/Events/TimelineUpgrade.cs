using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// Recovers typed fields from version 1 events, which had them only in their detail text. This is the one place that
/// parses that text. The patterns describe released files and must not follow later changes of wording.
/// </summary>
internal static partial class TimelineUpgrade
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.Singleline;
    private const int Timeout = 60_000;

    public static EventData? Parse(string kind, string name, string? detail) => (kind, name, detail) switch
    {
        (RunEventKind.NodeExit, _, _) => ParseExit(detail ?? ""),
        (RunEventKind.Tampered, _, _) => new NodeTampered(detail),
        (_, _, null) => null,
        (RunEventKind.NodeStart, _, _) => ParseStart(detail),
        (RunEventKind.ForbiddenCall, _, _) => ParseReply(detail),
        (RunEventKind.RolloutAttempt, _, "ok") => new RolloutAttempted(null, null),
        (RunEventKind.RolloutAttempt, _, _) => new RolloutAttempted(Head(detail), Tail(detail)),
        (RunEventKind.RolloutEnd, _, _) => ParseRolloutEnd(name, detail),
        (RunEventKind.FaultBegin, _, _) => new FaultBegan(detail),
        (RunEventKind.FaultEnd, _, _) => new FaultEnded(Head(detail), Tail(detail)),
        (RunEventKind.Note, RunNote.FaultUnavailable or RunNote.FaultWithoutEffect or RunNote.FaultDropped, _) =>
            ParseSkippedFault(detail),
        (RunEventKind.Note, RunNote.WorkloadSkipped, _) => new WorkloadSkipped(Head(detail), Tail(detail) ?? ""),
        (RunEventKind.Note, RunNote.SidecarLost or RunNote.SidecarRebuilt, _) => ParseSidecar(detail),
        (RunEventKind.Note, RunNote.SnapshotInstalled, _) => ParseSnapshot(detail),
        _ => null,
    };

    /// <summary>
    /// Reconstructs the tested build from version 1's <c>driver</c>, <c>node</c> and <c>commit</c> notes, or returns
    /// null.
    /// </summary>
    public static RunSubject? ParseSubject(IReadOnlyCollection<RunEvent> timeline)
    {
        if (Note(RunNote.Node) is not { } node)
            return null;
        var driver = Note("driver") ?? "";
        var isDocker = After("driver docker", driver) is not null;
        return new RunSubject(isDocker ? RunSubject.DockerDriver : RunSubject.ProcessDriver, node)
        {
            IsNamed = After(isDocker ? "--image " : "--node-binary ", Tail(driver) ?? "") is not null,
            Commit = Note(RunNote.Commit),
        };

        string? Note(string name) =>
            timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Note && happened.Name == name)?.Detail;
    }

    private static NodeExited ParseExit(string detail)
    {
        const string Halted = "halted, alive with closed ports: ";
        var exit = Exit().Match(detail);
        if (exit.Success)
            return new NodeExited(Number<int>(exit.Groups["code"].Value), exit.Groups["message"].Value);
        return new NodeExited(null, After(Halted, detail) ?? detail);
    }

    private static NodeStarted? ParseStart(string detail)
    {
        if (After("refused: ", detail) is { } refusal)
        {
            var exit = ParseExit(refusal);
            return new NodeStarted(StartResult.Refused) { ExitCode = exit.ExitCode, Message = exit.Message };
        }

        return detail switch
        {
            "ready" => new NodeStarted(StartResult.Ready),
            "silent" => new NodeStarted(StartResult.Silent),
            _ => null,
        };
    }

    private static AdminReplied? ParseReply(string detail)
    {
        if (After("refused: ", detail) is { } refusal)
            return new AdminReplied(AdminResult.Refused) { Status = Head(refusal), Message = Tail(refusal) };
        if (After("silent: ", detail) is { } silence)
            return new AdminReplied(AdminResult.Silent) { Message = silence };
        return After("accepted", detail) is null ? null : new AdminReplied(AdminResult.Accepted);
    }

    private static RolloutEnded ParseRolloutEnd(string step, string detail)
    {
        if (After("unavailable", detail) is not null)
            return new RolloutEnded(RolloutResult.Unsupported);
        if (After("done", detail) is null)
            return new RolloutEnded(RolloutResult.NotDone) { Attempts = Number<int>(Attempts().Match(detail).Value) };
        return new RolloutEnded(RolloutResult.Done) { Note = Tail(detail), StorageKey = Key("storage"), RaftKey = Key("raft") };

        uint? Key(string purpose)
        {
            if (step != "bootstrap" && step != $"rotate-{purpose}")
                return null;
            var key = KeyId()
                .Matches(detail)
                .FirstOrDefault(key => key.Groups["purpose"].Value is "" || key.Groups["purpose"].Value == purpose);
            return Number<uint>(key?.Groups["id"].Value);
        }
    }

    private static FaultSkipped ParseSkippedFault(string detail) => Head(detail).Split(' ', 2) is [var origin, var fault]
        ? new FaultSkipped(origin, fault, Tail(detail) ?? "")
        : new FaultSkipped("", "fault", detail);

    private static SidecarObserved? ParseSidecar(string detail)
    {
        if (Tail(detail)?.Split("; applied ", 2) is not { } parts)
            return null;
        var epochs = ImmutableSortedDictionary.CreateBuilder<uint, ushort>();
        foreach (var pair in parts[0].Split(", "))
        {
            if (pair.Split('=') is [var key, var epoch] && (Number<uint>(key), Number<ushort>(epoch)) is ({ } id, { } number))
                epochs[id] = number;
        }

        return new SidecarObserved(Head(detail), epochs.ToImmutable(), Number<ulong>(parts.ElementAtOrDefault(1)));
    }

    private static SnapshotInstalled? ParseSnapshot(string detail)
    {
        var groups = Snapshot().Match(detail).Groups;
        return (Number<ulong>(groups["index"].Value), Number<ulong>(groups["last"].Value)) is ({ } index, { } last)
            ? new SnapshotInstalled(index, last)
            : null;
    }

    private static string Head(string text) => text.Split(": ", 2)[0];

    private static string? Tail(string text) => text.Split(": ", 2).ElementAtOrDefault(1);

    private static string? After(string prefix, string text) =>
        text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : null;

    private static T? Number<T>(string? text)
        where T : struct, IBinaryInteger<T> =>
        T.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;

    [GeneratedRegex(@"^exit (?<code>-?\d+): ?(?<message>.*)", Options, Timeout)]
    private static partial Regex Exit();

    [GeneratedRegex(@"\d+(?= attempts)", Options, Timeout)]
    private static partial Regex Attempts();

    [GeneratedRegex(@"((?<purpose>storage|raft) )?key (?<id>\d+)", Options, Timeout)]
    private static partial Regex KeyId();

    [GeneratedRegex(@"^up to (?<index>\d+), over a log that ended with (?<last>\d+)", Options, Timeout)]
    private static partial Regex Snapshot();
}
