using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Keeps the output of trial starts and offline commands for the search for secrets. It is apart from the node's log,
/// in which an intended refusal would look like a failure.
/// </summary>
internal static class TrialLog
{
    public static LogFile Open(string captures, string node) => new(Path.Combine(
        Directory.CreateDirectory(Path.Combine(captures, CaptureLabel.Starts, node)).FullName, "node.log"));
}
