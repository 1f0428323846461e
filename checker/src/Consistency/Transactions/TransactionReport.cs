using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions;

/// <summary>
/// The verdict of a <see cref="TransactionChecker"/>, with the anomalies found and the models that they violate.
/// </summary>
/// <param name="Anomalies">A few forbidden anomalies of each type, most severe first.</param>
/// <param name="Violated">The weakest violated consistency models.</param>
/// <param name="AlsoViolated">The stronger models, which are violated by implication.</param>
internal sealed record TransactionReport(
    CheckResult Result,
    ImmutableArray<Anomaly> Anomalies,
    ImmutableArray<string> Violated,
    ImmutableArray<string> AlsoViolated)
{
    private const int ExplainedAnomalies = 4;

    /// <summary>The text and picture for up to four anomalies; null if there are none.</summary>
    public Explanation? Explanation
    {
        get
        {
            if (Anomalies.IsEmpty)
                return null;
            var text = new StringBuilder();
            text.Append($"Not {string.Join(", not ", Violated)}.\n");
            if (!AlsoViolated.IsEmpty)
                text.Append($"This also rules out the stronger models: {string.Join(", ", AlsoViolated)}.\n");
            var explained = Explained().ToArray();
            foreach (var anomaly in explained)
                text.Append($"\n{anomaly.Name}: {anomaly.Summary}\n{anomaly.Proof}\n");
            return new Explanation(text.ToString(), AnomalyPicture.Draw(explained));
        }
    }

    /// <summary>
    /// Selects the anomalies to explain: the most severe, the shortest, and then the shortest of each type.
    /// </summary>
    private IEnumerable<Anomaly> Explained()
    {
        var shortestOfEach = Anomalies.GroupBy(anomaly => anomaly.Name, (_, all) => all.MinBy(anomaly => anomaly.Operations.Length)!).ToArray();
        Anomaly[] first = [Anomalies[0], shortestOfEach.MinBy(anomaly => anomaly.Operations.Length)!];
        return first.Concat(shortestOfEach).Distinct().Take(ExplainedAnomalies);
    }
}
