using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Derived;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// What a comparison sends. A protocol's own order depends only on the seed and the base, so a difference is found, and
/// approved, by the same example whatever else is compared.
/// </summary>
internal sealed partial class TwinSchedule(IReadOnlyList<RequestTable> tables, ulong seed)
{
    /// <summary>How many requests a protocol that the change touches gets for one of each other.</summary>
    private const int TouchedWeight = 10;

    private readonly Dictionary<RequestTable, SeededRandom> _randoms =
        tables.ToDictionary(table => table, _ => new SeededRandom(seed).Fork());

    private List<Derivation> _derivations = [];

    public IReadOnlyCollection<string> Touched { get; init; } = [];

    [GeneratedRegex(@"\$\{(fill|noise):[0-9]{6}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex LargeValue { get; }

    /// <summary>The protocols that the paths of changed files name.</summary>
    public static List<string> FindTouched(IEnumerable<string> paths) =>
    [
        .. RequestTable.Protocols.Where(protocol => paths.Any(path =>
            path.Contains(protocol == RequestTable.Dynamo ? "dynamo" : protocol, StringComparison.OrdinalIgnoreCase))),
    ];

    /// <summary>Whether it would destroy the data of sequences beside it.</summary>
    public static bool Flushes(RequestSequence sequence) =>
        sequence.Requests.Any(row => row.Operation.StartsWith("FLUSH", StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether it stores values that slow every later request to its node.</summary>
    public static bool IsLarge(RequestSequence sequence) =>
        sequence.Requests.Any(row => LargeValue.IsMatch(row.Arguments));

    /// <summary>The core sections as they are written.</summary>
    public List<RequestSequence> ListCore() =>
    [
        .. tables.SelectMany(table =>
            RequestSequence.DrawPass([table], new SeededRandom(seed), section => section.Tier == SectionTier.Core)),
    ];

    /// <summary>A new draw of the sections of some tiers. Those that disturb others come last.</summary>
    /// <param name="route">Null for each section's own. Sections that name their routes take no other.</param>
    public List<RequestSequence> DrawSections(SectionTier lowest, SectionTier highest, Route? route = null)
    {
        var drawn = tables.Where(table => route?.Name != Route.TwoGroups.Name || table.Protocol == RequestTable.Redis)
            .SelectMany(table => RequestSequence.DrawPass([table], _randoms[table], IsWanted, route is not null))
            .Select(one => route is null ? one : one.Without(MayWaitLong) with { Route = route });
        return [.. drawn.OrderBy(one => (IsLarge(one), Flushes(one), !Touched.Contains(one.Table.Protocol)))];

        bool IsWanted(RequestSection section) =>
            section.Tier >= lowest && section.Tier <= highest && (route is null || section.Routes is []);

        // If one of its bugs with several groups hides the entries, elastickv waits for 30 seconds.
        bool MayWaitLong(Request row) => route.Groups > 1 && row.Operation == "XREAD"
            && !row.Arguments.Contains("BLOCK", StringComparison.Ordinal);
    }

    /// <summary>The routes that every section takes, beside the direct one.</summary>
    public List<Route> ListRoutes(int borders, IEnumerable<SettingRow> settings)
    {
        var random = new SeededRandom(seed);
        return
        [
            Route.Follower,
            Route.OwnKeys,
            .. Enumerable.Range(0, borders).Select(_ => InternalNames.DrawBorders(random)),
            .. settings.Select(row =>
                Route.Direct with { Setting = row, Description = $" with the setting {row.Name}" }),
        ];
    }

    /// <summary>Begins a round of derived sequences: the rows whose arguments it will change.</summary>
    public List<RequestSequence> DrawOriginals()
    {
        _derivations = [.. tables.SelectMany(table => Derivation.Begin(table, _randoms[table]))];
        return Mix(_derivations.SelectMany(section => section.ListOriginals()));
    }

    /// <summary>The rest of that round.</summary>
    /// <param name="isAccepted">Whether the base carried out a request of the originals.</param>
    public List<RequestSequence> Derive(Predicate<Request> isAccepted) => Mix(_derivations.GroupBy(one => one.Table)
        .SelectMany(same => Derivation.List(same, isAccepted, _randoms[same.Key])));

    /// <summary>The protocols take turns. Redis has more operations than the others together.</summary>
    private List<RequestSequence> Mix(IEnumerable<RequestSequence> sequences)
    {
        var spent = tables.ToDictionary(table => table, _ => 0.0);
        var timed = sequences.Select(one => (Sequence: one, At: spent[one.Table] += Weigh(one))).ToList();
        return [.. timed.OrderBy(one => one.At).Select(one => one.Sequence)];

        double Weigh(RequestSequence one) => (1.0 + one.Requests.Length)
            / (one.Table.Protocol == RequestTable.Redis ? 3 : 1)
            / (Touched.Contains(one.Table.Protocol) ? TouchedWeight : 1);
    }
}
