using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes.GoRuntime;

/// <summary>Reads race detector reports and goroutine dumps from the nodes' logs.</summary>
internal static class GoReports
{
    public const string CheckerName = "races";

    private const int MaxRaces = 200;

    /// <summary>
    /// Returns the <c>races</c> checker if a node reported a data race. Otherwise returns none, because a log without a
    /// report does not prove that the detector was on.
    /// </summary>
    public static ImmutableArray<IChecker> FindCheckers(RunRecord run) =>
        FindRaces(run).Any() ? [new RaceChecker()] : [];

    /// <summary>Adds the stacks of the accesses to a race, and those of the blocked goroutines to a hang.</summary>
    public static ImmutableArray<Cause> AddStacks(RunRecord run, ImmutableArray<Cause> causes)
    {
        var races = new Lazy<List<(Finding Finding, RaceReport Report)>>(() => [.. FindRaces(run)]);
        return [.. causes.Select(cause => cause with { Stacks = FindStacks(cause) })];

        ImmutableArray<CallStack> FindStacks(Cause cause) => cause.Mechanism != RunKinds.DataRace
            ? GoroutineDump.Group(FindDumps(run, cause).OfType<GoroutineDump>())
            : [
                .. from race in races.Value
                   where race.Finding.Node == cause.First.Node && race.Finding.Variant == cause.First.Variant
                   from stack in race.Report.Stacks
                   select new CallStack(stack.Title, [.. stack.Frames.Select(frame => frame.ToString())]),
            ];
    }

    /// <summary>
    /// Returns the goroutine dumps relevant to a cause. An outage gets the last dump of every node, since nodes may
    /// wait for each other. A halt gets the first dump of the halted node.
    /// </summary>
    private static IEnumerable<GoroutineDump?> FindDumps(RunRecord run, Cause cause)
    {
        var scope = MechanismCatalogue.Of(cause.First.Kind).Scope;
        var isOutage = scope == MechanismScope.Service
            || cause.Mechanism is MechanismCatalogue.KeepsFailing or PlanStuck.Name;
        var isHalt = scope == MechanismScope.Node && run.Timeline.Any(happened =>
            happened.Time == cause.First.Time && happened.Data is NodeExited { ExitCode: null });
        return from log in Logs(run)
               where isOutage || ((isHalt || cause.Mechanism == Cause.NodeHalted) && log.Place.Node == cause.First.Node)
               let dumps = GoroutineDump.Parse(log.Place.Node!, log.Lines)
               select isOutage ? dumps.LastOrDefault() : dumps.FirstOrDefault();
    }

    /// <summary>
    /// Returns the distinct data races of each node. The detector repeats a report after every restart.
    /// </summary>
    private static IEnumerable<(Finding Finding, RaceReport Report)> FindRaces(RunRecord run) =>
        Logs(run)
            .SelectMany(log => RaceReport.Parse(log.Lines), (log, race) => (Finding: Describe(race, log.Place), race))
            .DistinctBy(race => (race.Finding.Node, race.Finding.Variant))
            .Take(MaxRaces);

    private static Finding Describe(RaceReport race, Finding place)
    {
        var accesses = race.Accesses.Select(stack => $" {stack.Title} in {stack.Site?.ToString() ?? "a lost stack"}.");
        return place with
        {
            Message = $"Go's race detector reported a data race on {place.Node}.{string.Concat(accesses)}",
            Variant = race.Signature,
            Offset = race.Head.Offset,
            Time = race.Head.Time,
        };
    }

    private static IEnumerable<(Finding Place, IEnumerable<LogLine> Lines)> Logs(RunRecord run) =>
        from image in run.Disks
        where image.Label is CaptureLabel.Final or CaptureLabel.LeftBehind
        from file in image.Files
        where Places.Of(file.KnownPath) == Place.NodeLog
        select (new Finding(RunKinds.DataRace, "") { Node = image.Node, Capture = image.Label, File = file.Path },
            new NodeLog(image.Node, file, run.Timeline).Read());

    private sealed class RaceChecker : IChecker
    {
        public string Name => CheckerName;

        public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
        {
            ImmutableArray<Finding> races = [.. FindRaces(run).Select(race => race.Finding)];
            var looked = ImmutableSortedDictionary<string, long>.Empty.Add("logs", Logs(run).Count());
            return new CheckResult(Name, races.IsEmpty ? Verdict.Valid : Verdict.Invalid, races, looked);
        }
    }
}
