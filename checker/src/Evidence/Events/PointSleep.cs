namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A delay injected before a statement of an instrumented node.</summary>
/// <param name="MillisecondsAgo">How long before its event the suite noticed it.</param>
internal sealed record PointSleep(PointSite Point, int MillisecondsAgo);
