using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>A property that every history must satisfy. An instance checks one history.</summary>
internal interface IInvariant
{
    void Judge(CallTable table, Observations observations, CancellationToken cancellationToken);
}
