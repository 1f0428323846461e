namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>How the crash sweep crashes a node at an instrumentation point.</summary>
internal enum CrashMode
{
    Kill,
    PowerLoss,

    /// <summary>A kill, and another one while the node starts again.</summary>
    SecondKill,
}
