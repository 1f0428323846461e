namespace Elastickv.Jepsen.Cli.Tools.Bench;

internal sealed record NodeBenchOptions
{
    public required string NodeBinary { get; init; }

    public required int Clients { get; init; }

    public required int ValueBytes { get; init; }

    /// <summary>The duration of each measurement (SET or GET, per cluster or client), summed over all rounds.</summary>
    public required TimeSpan Lasts { get; init; }
}
