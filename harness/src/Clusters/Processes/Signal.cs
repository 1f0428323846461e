namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>The signals that the suite sends, with their numbers on Linux.</summary>
internal enum Signal
{
    Quit = 3,
    Kill = 9,
    Terminate = 15,
    Continue = 18,
    Stop = 19,
}
