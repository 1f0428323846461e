using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A design guarantee whose status differs from the baseline campaign's.</summary>
internal sealed record PromiseChange(string Id, PromiseStatus Was, PromiseStatus Now)
{
    public static ImmutableArray<PromiseChange> ListAll(CampaignResult result) => result.Baseline is null ? [] :
    [
        .. from row in PromiseRow.ListAll(result)
           join earlier in result.Baseline.Promises on row.Promise.Id equals earlier.Id
           where earlier.Status != row.Status
           select new PromiseChange(earlier.Id, earlier.Status, row.Status),
    ];

    public override string ToString() =>
        $"promise {Id}: was {PromiseRow.Describe(Was)}, is now {PromiseRow.Describe(Now)}";
}
