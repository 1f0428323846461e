using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans;

internal static class FaultLookup
{
    /// <exception cref="PlanException">No fault has that name.</exception>
    public static Fault Named(this ImmutableArray<Fault> faults, string name) =>
        faults.FirstOrDefault(fault => fault.Name == name)
        ?? throw new PlanException(
            $"the fault {name} is unknown; " + (NameHint.Suggest(name, faults.Select(fault => fault.Name))
                ?? $"use one of {string.Join(", ", faults.Select(fault => fault.Name))}."));
}
