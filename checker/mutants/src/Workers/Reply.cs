namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>What came of a <see cref="Request"/>.</summary>
/// <param name="Ending">A test that takes its process with it has failed.</param>
/// <param name="Steps">How many it took.</param>
/// <param name="Seconds">Processor time, without that of the just-in-time compiler.</param>
internal sealed record Reply(Ending Ending, long Steps = 0, double Seconds = 0)
{
    public int[] Reached { get; init; } = [];

    public TestName[] Tests { get; init; } = [];

    /// <summary>Why it failed.</summary>
    public string? Message { get; init; }
}
