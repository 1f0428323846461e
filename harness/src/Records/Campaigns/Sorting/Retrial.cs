using Elastickv.Jepsen.Harness.Records.Comparisons;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>How often a cause showed again on the new build and on the last good one.</summary>
/// <param name="Cause">Its <see cref="CauseSorting.Name"/>.</param>
internal sealed record Retrial(string Cause, RetrialKind Kind, ComparedCause Result)
{
    public string Describe(string lastGood) => Kind switch
    {
        RetrialKind.SameBuild => $"This build is the same as {lastGood}.",
        RetrialKind.Requests =>
            $"Its requests showed it in {Result.Candidate} rounds; on {lastGood}, in {Result.Base}.",
        _ => $"Its plan showed it in {Result.Candidate} repeats; on {lastGood}, in {Result.Base}.",
    };
}
