namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>One case of <see cref="GuardTable"/>.</summary>
/// <param name="Text">Its phase and its steps, as the table writes them.</param>
/// <param name="Phase">The start of <c>Life</c> that it shares with other cases.</param>
internal sealed record GuardCase(string Family, string Text, Life Phase, Life Life)
{
    /// <summary>
    /// Whether a pull request leaves it out: it counts a build's reads of its sidecar, which a harmless change can
    /// renumber, or it is one of the many further windows and filled stores.
    /// </summary>
    public bool IsNightly => Family is "reads" or "crossed";
}
