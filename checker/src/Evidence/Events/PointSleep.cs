namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>One sleep before a statement.</summary>
/// <param name="MillisecondsAgo">How long before its event the suite noticed it.</param>
internal sealed record PointSleep(PointSite Point, int MillisecondsAgo);
