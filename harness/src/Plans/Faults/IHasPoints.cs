using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>A fault at many points, which shrinking narrows.</summary>
internal interface IHasPoints
{
    ImmutableArray<string> At { get; }

    Fault Narrow(ImmutableArray<string> points);
}
