using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>
/// The guarantee that encryption changes no response. It is evaluated by the campaign's differential test instead of by
/// runs.
/// </summary>
internal static class AnswerPromise
{
    public static Promise Unchanged { get; } = new("answers-unchanged", "§2.7", "Encryption changes no answer.")
    {
        Risk = "Applications can behave differently once encryption is on.",
        Limit = "Compared on one node, with one client and no faults.",
        Defect = "compressed-value-cut",
    };

    public static PromiseRow CreateRow(TwinReport? twins)
    {
        if (twins is not { Baseline: TwinReport.Clear })
            return new PromiseRow(Unchanged, PromiseStatus.NotTested, "this campaign did not compare them", [], []);
        var status = (twins with { AllowsSharedExits = true }).Verdict switch
        {
            Verdict.Valid => PromiseStatus.Kept,
            Verdict.Invalid => PromiseStatus.Broken,
            _ => PromiseStatus.NotTested,
        };
        return new PromiseRow(Unchanged, status, twins.Describe(), [], [("equal replies", twins.Equal)]);
    }
}
