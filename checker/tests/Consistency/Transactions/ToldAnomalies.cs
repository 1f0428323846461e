using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions;

/// <summary>Compares the report on the running test's history with its model-labelled snapshot.</summary>
internal static class ToldAnomalies
{
    /// <param name="model">Its name is that of the file with the verified texts.</param>
    /// <param name="report">What is said.</param>
    public static void AreAsVerified(TransactionModel model, TransactionReport report)
    {
        var text = VerifiedText.Told(report.Result).Append($"violated: {string.Join(' ', report.Violated)}; also {string.Join(' ', report.AlsoViolated)}\n");
        foreach (var anomaly in report.Anomalies)
            text.Append($"\n{anomaly.Name} of {anomaly.Key ?? "no key"} by {string.Join(' ', anomaly.Operations)}: {anomaly.Summary}\n{anomaly.Proof}\n");

        VerifiedText.IsPart(model.Name(), TestContext.CurrentContext.Test.Name, text.ToString());
    }
}
