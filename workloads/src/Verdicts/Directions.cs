using Elastickv.Jepsen.Harness.Records.Twins;
using static Elastickv.Jepsen.Workloads.Verdicts.Ending;

namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>Gives a difference its direction, in lives, admin tables, clients' answers and proofs alike.</summary>
/// <remarks>A broken invariant is not a difference of endings, so its checker gives it its direction.</remarks>
internal static class Directions
{
    /// <summary>Applies the first rule that matches. docs/approve.md prints them as a table.</summary>
    public static Direction Decide(Ending old, Ending now, DifferenceContext step = default) => (old, now) switch
    {
        (Lacks, not Lacks) => Direction.New,
        _ when old == now => now == Accepts ? Direction.Changed : Direction.Reworded,

        // A guard is gone if the input that it refused now gets far enough to halt or stall a node.
        (Refuses, Exits or Stalls) or (Exits, Stalls) when step is { HasBadInput: true, IsStillRefused: false } =>
            Direction.Looser,

        // Only a start may be refused by an exit, and even that must not be a crash or end the other node.
        (_, Crashes or Stalls) => Direction.Halts,
        (Crashes, Exits or PeerExits) => Direction.Safer,
        (_, PeerExits) => Direction.Halts,
        (_, Exits) when !step.IsStart => Direction.Halts,
        (_, Exits) => step.HarmsBase ? Direction.Safer : Direction.Stricter,

        // Refusing a call is safer than halting at it, unless the refused call has stored something.
        (Exits or PeerExits or Crashes, Refuses or Lacks) => step.StoresKeys ? Direction.Changed : Direction.Safer,

        // A halt at bad input is a guard. One without bad input, of the other node, or by a fixed bug is not.
        (PeerExits, _) => Direction.Safer,
        (Exits or Crashes, _) when !step.HasBadInput => Direction.Safer,
        (Exits or Crashes, Accepts) when step is { IsStart: true, IsRefusedByBug: true } => Direction.Safer,
        (Exits or Crashes, _) => Direction.Looser,

        // A damaged node that does not serve is guarded. Nothing says whether a stalled call would have been accepted.
        (Stalls, Accepts) when !step.HasBadInput => Direction.Safer,
        (Stalls, Accepts) when step.IsStart => Direction.Looser,
        (Refuses, Accepts) => step is { StallsBase: true, HasBadInput: false } ? Direction.Safer : Direction.Looser,
        (Accepts, Refuses or Lacks) when !step.StoresKeys =>
            step.HarmsBase || step.StallsBase ? Direction.Safer : Direction.Stricter,
        (Refuses, Lacks) => Direction.Reworded,
        _ => Direction.Changed,
    };
}
