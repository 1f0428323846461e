namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>What a crash at a point did, the worst last.</summary>
internal enum CrashStatus
{
    NotReached,
    Survived,
    Broken,
}
