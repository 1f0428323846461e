using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>What a history no longer has to satisfy because of one race.</summary>
/// <param name="Reason">The mechanism of the race.</param>
/// <param name="Key">The key of the operations.</param>
/// <param name="Doubted">The operations whose outcome becomes unknown.</param>
/// <param name="End">The event after which the key is not checked; null if checking goes on.</param>
internal sealed record RaceRepair(RaceReason Reason, string Key, IReadOnlyList<Attempt> Doubted, long? End = null);
