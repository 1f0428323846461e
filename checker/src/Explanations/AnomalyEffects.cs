using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Recognizes findings that are side effects of a known issue's anomaly on the same key.</summary>
/// <param name="excused">The findings attributed to the issue.</param>
/// <param name="windows">The windows of its trigger.</param>
internal sealed class AnomalyEffects(RunEvidence evidence, IEnumerable<Finding> excused, List<TriggerWindow> windows)
{
    private const string StaleRow = "stale-value";

    private readonly ILookup<string?, Finding> _anomalies = excused
        .Where(finding => finding.Key is not null && evidence.MechanismOf(finding).Scope == MechanismScope.Key)
        .ToLookup(finding => finding.Key, StringComparer.Ordinal);

    /// <summary>
    /// Checks whether a finding about a stale row relies on a read that the known bug may have made stale. Any read
    /// while the bug could occur counts, since checkers report only a key's first bad read.
    /// </summary>
    public bool RestsOnExcusedRead(Finding finding) => finding.Kind == StaleRow
        && _anomalies[finding.Key].Any(anomaly => anomaly.Capture is null)
        && evidence.OperationsOf(finding).Any(read => ReadingCalls.OnlyReads(read.Function, read.Value)
            && windows.Exists(window => window.Covers(read.Node, read.Time)));

    /// <summary>
    /// Checks whether a finding follows from a known anomaly on its key, such as a stale read after a lost write. False
    /// for missing or duplicate versions on disk.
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
