namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Why a run is made, which decides what it leaves behind.</summary>
/// <param name="IsShown">Whether it prints its progress and verdict, and becomes <c>latest</c>.</param>
/// <param name="IsKept">Whether it is archived and compacted, and stays in the store even if it does not finish.</param>
internal sealed record RunPurpose(bool IsShown, bool IsKept)
{
    /// <summary>The run that the user asked for.</summary>
    public static RunPurpose Single { get; } = new(IsShown: true, IsKept: true);

    public static RunPurpose Campaign { get; } = new(IsShown: false, IsKept: true);

    /// <summary>One try of a comparison, search or reproduction. Its caller keeps or discards it.</summary>
    public static RunPurpose Trial { get; } = new(IsShown: false, IsKept: false);
}
