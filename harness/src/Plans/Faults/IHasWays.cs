using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>A fault with variants that known issues can exclude individually.</summary>
internal interface IHasWays
{
    /// <summary>The variant, as plans name it.</summary>
    string Way { get; }

    ImmutableArray<string> Ways { get; }
}
