namespace Elastickv.Jepsen.Cli.Tools.Bench;

internal sealed record ScanBenchOptions
{
    public required string Folder { get; init; }

    public required int Megabytes { get; init; }

    /// <summary>The number of times each measurement is repeated. The best time is reported.</summary>
    public required int Rounds { get; init; }
}
