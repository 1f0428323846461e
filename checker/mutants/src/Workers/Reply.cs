namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>A worker's result for a <see cref="Request"/>.</summary>
/// <param name="Ending">How the test ended. A process crash counts as a failure.</param>
/// <param name="Steps">The number of times that the test passed a mutation site.</param>
/// <param name="Seconds">Processor time, without that of the just-in-time compiler.</param>
internal sealed record Reply(Ending Ending, long Steps = 0, double Seconds = 0)
{
    public int[] Reached { get; init; } = [];

    public TestName[] Tests { get; init; } = [];

    public string? Message { get; init; }
}
