using System.Collections.Immutable;
using System.IO.Enumeration;
using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The event that triggers a known issue, with the duration and nodes of its effect.</summary>
internal sealed record IssueTrigger([property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] TriggerEvent Event)
{
    /// <summary>The names that the event may have, with <c>*</c> as a wildcard; empty for any.</summary>
    public ImmutableArray<string> Name { get; init; } = [];

    /// <summary>A regular expression for the node's error at a refused start or a failed step.</summary>
    public string? Error { get; init; }

    /// <summary>A regular expression for a line of a node's log.</summary>
    public string? Line { get; init; }

    /// <summary>The number of seconds that the effect lasts after the event; null for the rest of the run.</summary>
    public double? Seconds { get; init; }

    /// <summary>Whether the trigger affects all nodes, not only those of the event.</summary>
    public bool AnyNode { get; init; }

    /// <summary>A second trigger that must be in effect on the same node during this trigger's event.</summary>
    public IssueTrigger? During { get; init; }

    /// <summary>A second trigger whose occurrence on the same node ends this trigger's effect.</summary>
    public IssueTrigger? Until { get; init; }

    /// <summary>
    /// The commands that show a node to have caught up after the event; empty for all. On each node,
    /// <see cref="Seconds"/> then counts from that moment.
    /// </summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableArray<string>? CaughtUpBy { get; init; }

    internal static IEnumerable<IssueTrigger> Flatten(IssueTrigger? trigger) =>
        trigger is null ? [] : [trigger, .. Flatten(trigger.During), .. Flatten(trigger.Until)];

    internal void Validate(Func<TriggerEvent, IReadOnlyCollection<string>> namesOf)
    {
        Parameters.CheckPattern(Error, "error");
        Parameters.CheckPattern(Line, "line");
        Parameters.Require(
            Event == TriggerEvent.Log ? Line is not null : Line is null,
            "\"line\" and \"event\": \"log\" belong together: give both or neither");
        Parameters.CheckSeconds(Seconds, "seconds");
        Parameters.CheckTexts(CaughtUpBy ?? [], "caught-up-by");
        Parameters.Require(CaughtUpBy is null || Seconds is not null, "\"caught-up-by\" needs \"seconds\"");
        Parameters.CheckTexts(Name, "name");
        var names = Event == TriggerEvent.Start ? TriggerEvents.StartReasons : namesOf(Event);
        if (names.Count > 0 && Name.FirstOrDefault(name => !names.Any(known => Matches(name, known))) is { } unknown)
            throw new FormatException($"a trigger has the unknown name {unknown}; valid names are {string.Join(", ", names)}");
    }

    internal bool HasName(string name) => Name.IsEmpty || Name.Any(pattern => Matches(pattern, name));

    internal List<TriggerWindow> FindWindows(RunEvidence evidence)
    {
        var outer = During?.FindWindows(evidence) ?? [TriggerWindow.Always];
        var ends = Until?.FindWindows(evidence) ?? [];
        var windows = new List<TriggerWindow>();
        foreach (var found in TriggerEvents.Find(this, evidence))
        {
            var around = outer.FindAll(other => found.End >= other.Begin && found.Begin <= other.Until);
            var nodes = (found.Nodes.IsEmpty ? evidence.Run.Nodes : found.Nodes)
                .RemoveAll(node => !around.Exists(other => other.Concerns(node)));
            if (nodes.IsEmpty)
                continue;
            var cut = ends.Where(end => end.Begin > found.End && nodes.Any(end.Concerns))
                .Select(end => end.Begin).Append(long.MaxValue).Min();
            windows.Add(found with
            {
                Nodes = AnyNode ? [] : nodes,
                Until = CountFrom(found.End),
                UntilOn = CaughtUpBy is { } commands
                    ? CatchUps.Of(evidence).Find(found.End, commands)
                        .ToDictionary(seen => seen.Node!, seen => CountFrom(seen.Time), StringComparer.Ordinal)
                    : null,
            });

            long CountFrom(long time) =>
                Seconds is { } seconds ? Math.Min(cut, time + Parameters.ToNanoseconds(seconds)) : cut;
        }

        return windows;
    }

    private static bool Matches(string pattern, string name) =>
        FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
}
