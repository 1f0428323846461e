using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Derived;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Selects and orders the request sequences for comparing two builds. Each protocol's order depends only on the seed
/// and the baseline, so adding a protocol changes no reported example or approval.
/// </summary>
internal sealed partial class TwinSchedule(IReadOnlyList<RequestTable> tables, ulong seed)
{
    /// <summary>The factor by which a protocol affected by the change gets more requests.</summary>
    private const int TouchedWeight = 10;

    private readonly Dictionary<RequestTable, SeededRandom> _randoms =
        tables.ToDictionary(table => table, _ => new SeededRandom(seed).Fork());

    private List<Derivation> _derivations = [];

    public IReadOnlyCollection<string> Touched { get; init; } = [];

    [GeneratedRegex(@"\$\{(fill|noise):[0-9]{6}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex LargeValue { get; }

    /// <summary>Returns the protocols whose names occur in the paths of changed files.</summary>
    public static List<string> FindTouched(IEnumerable<string> paths) =>
    [
        .. RequestTable.Protocols.Where(protocol => paths.Any(path =>
            path.Contains(protocol == RequestTable.Dynamo ? "dynamo" : protocol, StringComparison.OrdinalIgnoreCase))),
    ];

    /// <summary>
    /// Checks whether a sequence contains a FLUSH command, which would destroy the data of concurrent sequences.
    /// </summary>
    public static bool Flushes(RequestSequence sequence) =>
        sequence.Requests.Any(row => row.Operation.StartsWith("FLUSH", StringComparison.OrdinalIgnoreCase));

    /// <summary>Checks whether a sequence stores values large enough to slow all later requests to the node.</summary>
    public static bool IsLarge(RequestSequence sequence) =>
        sequence.Requests.Any(row => LargeValue.IsMatch(row.Arguments));

    /// <summary>Returns the sequences of the core sections, without derived variations.</summary>
    public List<RequestSequence> ListCore() =>
    [
        .. tables.SelectMany(table =>
            RequestSequence.DrawPass([table], new SeededRandom(seed), section => section.Tier == SectionTier.Core)),
    ];

    /// <summary>
    /// Generates request sequences from the test tables' sections within a priority range. Sequences that flush or
    /// store large values come last.
    /// </summary>
    /// <param name="route">
    /// The topology, or null for each section's own. If given, sections that specify their own are skipped.
    /// </param>
    public List<RequestSequence> DrawSections(SectionTier lowest, SectionTier highest, Route? route = null)
    {
        var drawn = tables.Where(table => route?.Name != Route.TwoGroups.Name || table.Protocol == RequestTable.Redis)
            .SelectMany(table => RequestSequence.DrawPass([table], _randoms[table], IsWanted, route is not null))
            .Select(one => route is null ? one : one.Without(MayWaitLong) with { Route = route });
        return [.. drawn.OrderBy(one => (IsLarge(one), Flushes(one), !Touched.Contains(one.Table.Protocol)))];

        bool IsWanted(RequestSection section) =>
            section.Tier >= lowest && section.Tier <= highest && (route is null || section.Routes is []);

        // If it has refused the entries for spanning groups, elastickv waits for 30 seconds.
        bool MayWaitLong(Request row) => route.Groups > 1 && row.Operation == "XREAD"
            && !row.Arguments.Contains("BLOCK", StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns the additional cluster topologies and settings on which the request sequences are repeated.
    /// </summary>
    public List<Route> ListRoutes(int borders, IEnumerable<SettingRow> settings)
    {
        var random = new SeededRandom(seed);
        return
        [
            Route.Follower,
            Route.OwnKeys,
            .. Enumerable.Range(0, borders).Select(_ => InternalNames.CreateRandomRanges(random)),
            .. settings.Select(row =>
                Route.Direct with { Setting = row, Description = $" with the setting {row.Name}" }),
        ];
    }

    /// <summary>Generates new unmutated request sequences, whose arguments <c>Derive</c> later mutates.</summary>
    public List<RequestSequence> DrawOriginals()
    {
        _derivations = [.. tables.SelectMany(table => Derivation.Begin(table, _randoms[table]))];
        return Interleave(_derivations.SelectMany(section => section.ListOriginals()));
    }

    /// <summary>Returns the sequences derived from the last result of <c>DrawOriginals</c>.</summary>
    /// <param name="isAccepted">Whether an original request succeeded on the baseline.</param>
    public List<RequestSequence> Derive(Predicate<Request> isAccepted) => Interleave(_derivations.GroupBy(one => one.Table)
        .SelectMany(same => Derivation.List(same, isAccepted, _randoms[same.Key])));

    /// <summary>
    /// Interleaves the protocols' sequences by weight. Redis gets a triple share, because it has more operations than
    /// the others combined.
    /// </summary>
    private List<RequestSequence> Interleave(IEnumerable<RequestSequence> sequences)
    {
        var spent = tables.ToDictionary(table => table, _ => 0.0);
        var timed = sequences.Select(one => (Sequence: one, At: spent[one.Table] += Weigh(one))).ToList();
        return [.. timed.OrderBy(one => one.At).Select(one => one.Sequence)];

        double Weigh(RequestSequence one) => (1.0 + one.Requests.Length)
            / (one.Table.Protocol == RequestTable.Redis ? 3 : 1)
            / (Touched.Contains(one.Table.Protocol) ? TouchedWeight : 1);
    }
}
