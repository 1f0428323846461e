using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Damage;

/// <summary>Damage to a key from a race or partial commit, as proven by the Raft log.</summary>
/// <param name="Step">The name of the mechanism.</param>
/// <param name="From">The history index after which it happened.</param>
/// <param name="Only">The operations that it concerns, if the rows stayed intact; otherwise null.</param>
internal sealed record KeyDamage(string Step, long From, List<Attempt>? Only = null);
