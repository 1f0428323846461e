namespace Elastickv.Jepsen.Workloads.Canaries;

/// <summary>The fields encoded in a canary value, which identify its write.</summary>
/// <param name="Operation">The index in the history of the invocation that wrote it.</param>
/// <param name="Key">The number of the key.</param>
/// <param name="Phase">The number of the last phase that was confirmed before; see <see cref="Harness.Plans.Rollouts.RolloutPhase"/>.</param>
/// <param name="Process">The process that wrote it.</param>
internal readonly record struct CanaryContent(long Operation, int Key, byte Phase, int Process)
{
    /// <summary>The first letter of the key's name, or 0 in old runs whose keys all began with <c>r</c>.</summary>
    public char Letter { get; init; }
}
