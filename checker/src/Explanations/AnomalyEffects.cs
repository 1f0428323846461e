using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Recognizes the findings that follow from an excused anomaly of the same key.</summary>
/// <param name="evidence">The run's evidence.</param>
/// <param name="excused">The findings that an explanation excuses.</param>
/// <param name="windows">The windows of its trigger.</param>
internal sealed class AnomalyEffects(RunEvidence evidence, IEnumerable<Finding> excused, List<TriggerWindow> windows)
{
    private const string StaleRow = "stale-value";

    private readonly ILookup<string?, Finding> _anomalies = excused
        .Where(finding => finding.Key is not null && evidence.MechanismOf(finding).Scope == MechanismScope.Key)
        .ToLookup(finding => finding.Key, StringComparer.Ordinal);

    /// <summary>
    /// A disk is compared with the last read of each key, so a stale read makes a correct row look outdated. A checker
    /// names only the first wrong read of a key, so any read of it within the windows counts.
    /// </summary>
    public bool RestsOnExcusedRead(Finding finding) => finding.Kind == StaleRow
        && _anomalies[finding.Key].Any(anomaly => anomaly.Capture is null)
        && evidence.OperationsOf(finding).Any(read => ReadingCalls.OnlyReads(read.Function, read.Value)
            && windows.Exists(window => window.Covers(read.Node, read.Time)));

    /// <summary>
    /// A write that is lost or repeated shows as a stale read only if a client happens to read it. A version that a
    /// disk lacks, or holds twice, never follows from another anomaly.
    /// </summary>
    public bool IsWeakerAnomaly(Finding finding) =>
        evidence.MechanismOf(finding) is { Scope: MechanismScope.Key } mechanism
        && (finding.Capture is null || finding.Kind == StaleRow)
        && _anomalies[finding.Key].Any(anomaly =>
            MechanismCatalogue.Rank(mechanism).CompareTo(MechanismCatalogue.Rank(evidence.MechanismOf(anomaly))) switch
            {
                0 => anomaly is { Capture: not null, Kind: not StaleRow },
                var order => order > 0,
            });
}
