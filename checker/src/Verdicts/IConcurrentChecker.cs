namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A slow checker that shares no state with any other, and so may run beside them.</summary>
internal interface IConcurrentChecker : IChecker;
