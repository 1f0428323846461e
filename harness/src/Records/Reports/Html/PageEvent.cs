using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A timeline event as serialized for the HTML report.</summary>
/// <param name="At">Seconds since the start of the run.</param>
/// <param name="Kind">One of <see cref="RunEventKind"/>.</param>
internal sealed record PageEvent(double At, string Kind, string Name, ImmutableArray<string> Nodes, string? Detail)
{
    private const int LongestDetail = 600;

    /// <summary>For the start of a fault, how soon the cluster took writes after it was healed.</summary>
    public string? Recovery { get; init; }

    /// <summary>For the end of a rollout step, whether the step succeeded.</summary>
    public bool? IsDone { get; init; }

    public static PageEvent Of(RunEvent happened) => new(
        PageContent.Seconds(happened.Time),
        happened.Kind,
        happened.Name,
        happened.Nodes.IsDefault ? [] : happened.Nodes,
        happened.Detail is { Length: > LongestDetail } text ? text[..LongestDetail] + "…" : happened.Detail)
    {
        IsDone = happened.Data is RolloutEnded ended ? ended.Result == RolloutResult.Done : null,
    };
}
