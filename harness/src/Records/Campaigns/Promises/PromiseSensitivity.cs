using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>Verifies that each guarantee is reported as broken when its planted defect is active.</summary>
internal static class PromiseSensitivity
{
    /// <summary>
    /// Returns the ids of the guarantees that a planted defect should break, but that the run does not report as
    /// broken.
    /// </summary>
    public static ImmutableArray<string> FindMissed(string defect, Plan plan, RunVerdict verdict) =>
    [
        .. from promise in PromiseCatalogue.All
           where promise.Defect == defect && !(promise.AppliesTo(plan) && verdict.Causes.Any(promise.IsBrokenBy))
           select promise.Id,
    ];
}
