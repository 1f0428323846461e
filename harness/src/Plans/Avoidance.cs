using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The workarounds and exclusions that keep a known bug from masking others. The verdict lists both.</summary>
internal sealed record Avoidance
{
    public string Issue { get; init; } = "";

    /// <summary>The names of the workarounds to apply; see <see cref="Workaround"/>.</summary>
    public ImmutableArray<string> Workarounds { get; init; } = [];

    /// <summary>Requests that are never sent, by workloads or by faults, such as <c>SCAN</c>.</summary>
    public ImmutableArray<string> Commands { get; init; } = [];

    /// <summary>
    /// Pairs of requests that are never raced against each other, such as <c>SETNX + LPUSH</c> or <c>list: DEL + *</c>.
    /// </summary>
    public ImmutableArray<string> Pairs { get; init; } = [];

    /// <summary>The categories of edge-case names that workloads avoid, such as <c>prefixes</c>.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>Optional node settings that swarm plans never enable, such as <c>tso</c>.</summary>
    public ImmutableArray<string> Settings { get; init; } = [];

    /// <summary>Faults that are not injected, at all or at some moments.</summary>
    public ImmutableArray<AvoidedFault> Faults { get; init; } = [];

    /// <summary>Whether the suite keeps moving the leaders of all Raft groups to one node.</summary>
    public bool LeadersApart { get; init; }

    /// <summary>
    /// Whether no request spans Raft groups. Registers then write to every group, and the other workloads stay in the
    /// default one.
    /// </summary>
    public bool AcrossGroups { get; init; }

    /// <summary>Whether the bug may show all the same, because the plan meets its trigger on purpose.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool Partial { get; init; }

    /// <summary>Arguments added to every node's command line.</summary>
    public ImmutableArray<string> NodeArgs { get; init; } = [];

    /// <summary>Variables set in every node's environment.</summary>
    public ImmutableSortedDictionary<string, string> NodeEnv { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Whether this changes no plan and no run.</summary>
    internal bool IsEmpty => !ListParts().Any();

    /// <summary>Checks whether this does all that another avoidance does, which must do something.</summary>
    internal bool Includes(Avoidance? other) =>
        other is { IsEmpty: false } && !other.ListParts().Except(ListParts()).Any();

    private IEnumerable<(string Field, object Value)> ListParts() =>
    [
        .. List(nameof(Workarounds), Workarounds), .. List(nameof(Commands), Commands), .. List(nameof(Pairs), Pairs),
        .. List(nameof(Names), Names), .. List(nameof(Settings), Settings), .. List(nameof(Faults), Faults),
        .. List(nameof(NodeArgs), NodeArgs), .. List(nameof(NodeEnv), NodeEnv),
        .. List<bool>(nameof(LeadersApart), LeadersApart ? [true] : []),
        .. List<bool>(nameof(AcrossGroups), AcrossGroups ? [true] : []),
    ];

    private static IEnumerable<(string Field, object Value)> List<T>(string field, IEnumerable<T> values)
        where T : notnull => values.Select(value => (field, (object)value));
}
