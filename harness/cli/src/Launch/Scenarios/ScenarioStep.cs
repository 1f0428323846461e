using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

/// <summary>A step of a scenario file. It has one of the <see cref="Kinds"/>, and the fields of that kind.</summary>
internal sealed record ScenarioStep
{
    /// <summary>The target that stands for every node.</summary>
    public const string AllNodes = "all";

    /// <summary>
    /// The number of log entries that a scenario's first step waits for by default, so that some data predates the
    /// step.
    /// </summary>
    public const int WarmUp = 60;

    /// <summary>The step kinds, each with its identifying field and its other allowed fields.</summary>
    public static ImmutableArray<(string Kind, ImmutableArray<string> Fields)> Kinds { get; } =
    [
        ("fault", ["targets", "with", "seconds", "may-cost-quorum", "id", "when"]),
        ("heal", ["id", "when"]),
        ("capture", ["label", "id", "when"]),
        ("rollout", ["key", "id", "when"]),
        ("rollout-to", ["when"]),
        ("wait", ["quiet", "id"]),
        ("call", ["with", "until", "target", "timeout", "may-fail", "id", "when"]),
        ("program", ["args", "sealed", "target", "timeout", "may-fail", "id", "when"]),
    ];

    public string? Fault { get; init; }

    public string? Heal { get; init; }

    public string? Capture { get; init; }

    public string? Rollout { get; init; }

    public string? RolloutTo { get; init; }

    public Trigger? Wait { get; init; }

    public string? Call { get; init; }

    public string? Program { get; init; }

    public IReadOnlyList<string>? Args { get; init; }

    public bool Sealed { get; init; }

    public string? Until { get; init; }

    public string? Target { get; init; }

    public TimeSpan? Timeout { get; init; }

    public bool MayFail { get; init; }

    public IReadOnlyList<string>? Targets { get; init; }

    public JsonObject? With { get; init; }

    public TimeSpan? Seconds { get; init; }

    public bool MayCostQuorum { get; init; }

    public bool Quiet { get; init; }

    public uint? Key { get; init; }

    public string? Label { get; init; }

    public string? Id { get; init; }

    public Trigger? When { get; init; }

    /// <summary>
    /// Checks whether a trigger has <c>at</c>, <c>after</c> or <c>during</c>. Otherwise its step follows the previous
    /// one.
    /// </summary>
    public static bool IsAnchored(Trigger when) => when.At is not null || !when.After.IsEmpty || when.During is not null;
}
