namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>The outcome of a crash at an instrumentation point, worst last.</summary>
internal enum CrashStatus
{
    NotReached,
    Survived,
    Broken,
}
