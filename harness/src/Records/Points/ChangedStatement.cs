using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>A statement of the node on a line that a diff changes.</summary>
/// <param name="Executed">Whether a decided run or a scripted test executed it.</param>
/// <param name="Sleeps">How often a node slept before it.</param>
internal sealed record ChangedStatement(PointSite Point, int LastLine, bool HandlesError, bool Executed, int Sleeps);
