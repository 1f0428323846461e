using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Stores the output of trial starts and offline commands for secret scanning. In the node's own log, an expected
/// refusal would look like a failure.
/// </summary>
internal static class TrialLog
{
    public static LogFile Open(string captures, string node) => new(Path.Combine(
        Directory.CreateDirectory(Path.Combine(captures, CaptureLabel.Starts, node)).FullName, "node.log"));
}
