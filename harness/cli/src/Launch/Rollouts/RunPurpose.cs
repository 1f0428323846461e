namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>A run's purpose, which determines its output and retention.</summary>
/// <param name="IsShown">Whether it prints its progress and verdict, and becomes <c>latest</c>.</param>
/// <param name="IsKept">Whether it is archived and compacted, and stays in the store even if it does not finish.</param>
internal sealed record RunPurpose(bool IsShown, bool IsKept)
{
    public static RunPurpose Single { get; } = new(IsShown: true, IsKept: true);

    public static RunPurpose Campaign { get; } = new(IsShown: false, IsKept: true);

    /// <summary>
    /// A silent run within a comparison, search or reproduction. The caller decides whether to keep it.
    /// </summary>
    public static RunPurpose Trial { get; } = new(IsShown: false, IsKept: false);
}
