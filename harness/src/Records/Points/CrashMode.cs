namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>How the crash sweep ends a node at a point.</summary>
internal enum CrashMode
{
    Kill,
    PowerLoss,

    /// <summary>A kill, and another one while the node starts again.</summary>
    SecondKill,
}
