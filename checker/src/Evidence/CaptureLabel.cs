namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The disk capture labels that the suite reserves and test plans may not use.</summary>
internal static class CaptureLabel
{
    /// <summary>
    /// The label of the last capture of all disks, taken after the nodes were healed, served requests and stopped.
    /// </summary>
    public const string Final = "final";

    /// <summary>The reserved label under which each program step's output folder is stored, by step id.</summary>
    internal const string Exports = "_exports";

    /// <summary>The label for the nodes' output from trial starts and offline commands.</summary>
    internal const string Starts = "_starts";

    /// <summary>The label for a program step's console output. Paths are relative to the run's folder.</summary>
    internal const string Printed = "_printed";

    /// <summary>
    /// The label for recorded replies, which may hold values but no secret. Paths are relative to the run's folder.
    /// </summary>
    internal const string Replies = "_replies";

    /// <summary>The label prefix of a cluster's last capture before a restored cluster replaces it.</summary>
    public const string Source = "source-at-";

    /// <summary>The label for the nodes' original data folders, when a run ended before its final capture.</summary>
    public const string LeftBehind = "left-behind";
}
