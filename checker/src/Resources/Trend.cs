namespace Elastickv.Jepsen.Checker.Resources;

/// <summary>How a resource's usage grows over the repeated cycles of a leak test.</summary>
internal enum Trend
{
    /// <summary>Usage is constant or has settled.</summary>
    Level,

    /// <summary>
    /// Usage keeps rising by small amounts. This can be harmless, as when a growing store opens more SSTables.
    /// </summary>
    Creeping,

    /// <summary>Usage rises in a few large steps that do not shrink, like a doubling buffer.</summary>
    Stepped,

    /// <summary>Usage rises at a decreasing rate, like a filling pool.</summary>
    Slowing,

    /// <summary>Usage rises in nearly every cycle with no sign of a bound. Only this proves a leak.</summary>
    Steady,
}
