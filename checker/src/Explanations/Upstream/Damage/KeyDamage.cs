using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Damage;

/// <summary>
/// What a proven race or torn commit did to a key of a workload whose steps cannot be checked one by one.
/// </summary>
/// <param name="Step">The name of the mechanism.</param>
/// <param name="From">The event after which it happened.</param>
/// <param name="Only">The operations that it concerns, if the rows stayed intact; otherwise null.</param>
internal sealed record KeyDamage(string Step, long From, List<Attempt>? Only = null);
