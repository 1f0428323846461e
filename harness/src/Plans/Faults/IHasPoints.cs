using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>A fault that acts at a set of instrumentation points, which the shrinker can reduce.</summary>
internal interface IHasPoints
{
    ImmutableArray<string> At { get; }

    Fault Narrow(ImmutableArray<string> points);
}
