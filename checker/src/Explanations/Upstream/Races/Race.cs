using Elastickv.Jepsen.Checker.Explanations.Replay;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>A request that was applied although it may have missed an earlier write of a key.</summary>
/// <param name="Reason">Why no conflict stopped it.</param>
/// <param name="Key">The client's key, item or queue.</param>
/// <param name="Missed">The write.</param>
/// <param name="Unaware">The request.</param>
internal sealed record Race(RaceReason Reason, string Key, LoggedRequest Missed, LoggedRequest Unaware);
