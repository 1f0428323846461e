using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

internal sealed record CheckOrder
{
    public required IReadOnlyList<string> Files { get; init; }

    public required IHistoryModel Model { get; init; }

    public required CheckRequest Request { get; init; }

    public required SearchLimits Limits { get; init; }

    public HistoryFormat Format { get; init; }

    public Independence Independence { get; init; }

    public Renames Renames { get; init; } = new();

    public bool IsJson { get; init; }

    /// <summary>The output path of the violation diagram; null for none.</summary>
    public string? Svg { get; init; }

    public bool TrustsLineOrder { get; init; }

    public bool TrustsTimeOrder { get; init; }
}
