namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>The labels of captures that no plan may use.</summary>
public static class CaptureLabel
{
    /// <summary>The disks of all nodes, once they were healed, had served and were stopped.</summary>
    public const string Final = "final";

    /// <summary>
    /// Holds the folder of each program, by the id of its step. No plan can give a capture this label.
    /// </summary>
    internal const string Exports = "_exports";

    /// <summary>Holds what each node printed in trial starts and offline commands.</summary>
    internal const string Starts = "_starts";

    /// <summary>What a program printed. Its path is relative to the run's folder.</summary>
    internal const string Printed = "_printed";

    /// <summary>Replies, which may hold values but no secret. Paths are relative to the run's folder.</summary>
    internal const string Replies = "_replies";

    /// <summary>Begins the label of a cluster's last capture, before a restored cluster takes its place.</summary>
    public const string Source = "source-at-";

    /// <summary>The folders themselves, of a run that did not come to its final captures.</summary>
    public const string LeftBehind = "left-behind";
}
