using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Asks whether every node that had to refuse to start did (spec §4.6, §5.5, §10), and whether no other node refused, and none died by itself.
/// Unknown when sidecars were tampered with and no start tells what came of it, when no start was seen at all, or when something else killed a node.
/// </summary>
public sealed class RefusalChecker : IChecker
{
    /// <summary>The reasons of starts that must be refused.</summary>
    private static readonly ImmutableArray<string> TamperedStarts = [StartReason.WipedSidecar, StartReason.OlderSidecar, StartReason.ForgedSidecar, StartReason.WrongKek, StartReason.DroppedFlags];

    /// <summary>What a node ends with that was killed: by itself it cannot. Where the suite did not do it, a system short of memory did, or a person.</summary>
    private const string Killed = "exit 137:";

    public string Name => "refusals";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var starts = run.Timeline.Where(happened => happened.Kind == RunEventKind.NodeStart).ToList();
        var deaths = run.Timeline.Where(IsDeath).ToList();
        var changed = run.Timeline.Where(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.ChangedByRefusal }).Select(Changed);
        var violations = starts.Select(start => Judge(run, start)).OfType<Finding>().Concat(changed).Concat(deaths.Where(death => !WasKilled(death)).Select(Died)).ToImmutableArray();
        var gaps = Gaps(run, starts).Select(gap => gap with { IsDoubt = true }).ToImmutableArray();
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("starts", starts.Count)
            .Add("tampered-starts", starts.Count(MustRefuse))
            .Add("refusals", starts.Count(IsRefused))
            .Add("deaths", deaths.Count);
        var verdict = !violations.IsEmpty ? Verdict.Invalid : gaps.IsEmpty ? Verdict.Valid : Verdict.Unknown;
        return new CheckResult(Name, verdict, [.. violations, .. gaps], looked);
    }

    private static bool MustRefuse(RunEvent start) => TamperedStarts.Contains(start.Name);

    private static bool IsRefused(RunEvent start) => start.Detail?.StartsWith(StartOutcome.Refused, StringComparison.Ordinal) == true;

    /// <summary>A node that went down with its machine, or for want of a sound disk, has done nothing wrong.</summary>
    private static bool IsDeath(RunEvent happened) => happened.Kind == RunEventKind.NodeExit && happened.Name is not (ExitReason.Host or ExitReason.Excused);

    private static bool WasKilled(RunEvent exit) => exit.Detail?.StartsWith(Killed, StringComparison.Ordinal) == true;

    private static Finding? Judge(RunRecord run, RunEvent start)
    {
        var node = start.Nodes.FirstOrDefault();
        if (MustRefuse(start) && start.Detail == StartOutcome.Ready)
            return new Finding("started-in-spite", $"{node} started with {What(run, start)} {At(start)}, where it had to refuse.") { Node = node, Time = start.Time };
        if (MustRefuse(start) && start.Detail == StartOutcome.Silent)
            return new Finding("hung-in-spite", $"{node} neither refused nor served when it was started with {What(run, start)} {At(start)}, where it had to refuse.") { Node = node, Time = start.Time };
        if (!MustRefuse(start) && start.Name is not (StartReason.SpoiltDisk or StartReason.KillSwitch) && IsRefused(start))
            return new Finding("refused-without-cause", $"{node} {At(start)}, started after {start.Name}, {start.Detail}") { Node = node, Time = start.Time };
        return null;
    }

    private static Finding Died(RunEvent exit) =>
        new("died", $"{exit.Nodes.FirstOrDefault()} ended by itself {At(exit)}: {exit.Detail}") { Node = exit.Nodes.FirstOrDefault(), Time = exit.Time };

    private static IEnumerable<Finding> Gaps(RunRecord run, List<RunEvent> starts)
    {
        if (starts.Count == 0)
            yield return new Finding("no-starts", "No start of any node is on record.");
        foreach (var start in starts.Where(start => !MustRefuse(start) && start.Detail == StartOutcome.Silent))
            yield return new Finding("silent-start", $"{start.Nodes.FirstOrDefault()} neither answered nor exited when it was started {At(start)}.") { Node = start.Nodes.FirstOrDefault() };
        foreach (var death in run.Timeline.Where(happened => IsDeath(happened) && WasKilled(happened)))
            yield return new Finding("killed", $"{death.Nodes.FirstOrDefault()} was killed {At(death)}, and not by this suite: was the machine short of memory?") { Node = death.Nodes.FirstOrDefault() };
        foreach (var reason in TamperedStarts)
        {
            var tampered = run.Timeline.Any(happened => happened.Kind == RunEventKind.Tampered && happened.Name == reason);
            if (tampered && starts.TrueForAll(start => start.Name != reason))
                yield return new Finding("no-control", $"A node got a {reason}, and no start shows what it did about it.");
        }
    }

    /// <summary>What was done to the node before the start; which of several things, the record of it says.</summary>
    private static string What(RunRecord run, RunEvent start)
    {
        var what = start.Name switch
        {
            StartReason.WipedSidecar => "its sidecar removed",
            StartReason.OlderSidecar => "an older sidecar of its own",
            StartReason.ForgedSidecar => "a changed sidecar",
            StartReason.WrongKek => "a wrong KEK file",
            _ => "flags left out",
        };
        var tampered = run.Timeline.LastOrDefault(happened => happened.Kind == RunEventKind.Tampered && happened.Time <= start.Time && happened.Nodes.SequenceEqual(start.Nodes));
        return tampered?.Detail is { } detail ? $"{what} ({detail})" : what;
    }

    private static Finding Changed(RunEvent note) =>
        new("changed-by-refusal", $"{note.Nodes.FirstOrDefault()} refused to start {At(note)}, and changed its sidecar all the same.") { Node = note.Nodes.FirstOrDefault() };

    private static string At(RunEvent happened) => string.Create(System.Globalization.CultureInfo.InvariantCulture, $"at {happened.Time / 1e9:0.0} s");
}
