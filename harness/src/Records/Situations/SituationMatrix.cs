using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Records.Situations;

/// <summary>
/// A coverage table with a row per rollout phase and event, and a column per fault category. Each cell shows whether
/// such faults hit the leader or followers.
/// </summary>
internal sealed class SituationMatrix
{
    public const string Legend = "L: a fault had hit the leader; F: only followers; x: no fault was active; .: not tested";

    private const string NoFault = "none";

    private static readonly ImmutableArray<string> Streams =
        ["partition", "network", "process", "disk", "clock", "membership", "keys", "admin", "clients", NoFault];

    private readonly ILookup<(string Phase, string Event, string Stream), string> _roles;

    public SituationMatrix(IEnumerable<Situation> situations)
    {
        var distinct = situations.ToHashSet();
        Count = distinct.Count;
        _roles = distinct.SelectMany(CellsOf).ToLookup(
            cell => (cell.Phase, cell.Event, cell.Faults.Length == 0 ? NoFault : cell.Faults), cell => cell.Role);
    }

    public int Count { get; }

    public string Headline
    {
        get
        {
            var cells = Keys.SelectMany(_ => Streams, (row, stream) => _roles.Contains((row.Phase, row.Event, stream))).ToList();
            return $"{Count} distinct situations; {cells.Count(isReached => !isReached)} of {cells.Count} cells were not tested";
        }
    }

    /// <summary>The heading, and then every row.</summary>
    public IEnumerable<string[]> Rows => Keys
        .Select(row => (string[])[row.Phase, row.Event, .. Streams.Select(stream => Format(_roles[(row.Phase, row.Event, stream)]))])
        .Prepend(["phase", "event", .. Streams]);

    private static IEnumerable<(string Phase, string Event)> Keys =>
        RolloutPhase.InOrder.SelectMany(_ => Situation.Events, (phase, name) => (phase, name));

    /// <summary>Splits a combination of concurrent faults into one coverage table cell per fault category.</summary>
    public static IEnumerable<Situation> CellsOf(Situation situation) =>
        situation.SplitFaults().DefaultIfEmpty("").Select(stream => situation with { Faults = stream });

    private static string Format(IEnumerable<string> roles)
    {
        var marks = Situation.Roles.Zip("LFx").Where(role => roles.Contains(role.First, StringComparer.Ordinal)).Select(role => role.Second);
        return string.Concat(marks.DefaultIfEmpty('.'));
    }
}
