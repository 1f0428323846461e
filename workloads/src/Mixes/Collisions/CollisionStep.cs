using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>One request of a <see cref="Round"/>, before its placeholders are filled.</summary>
/// <param name="IsCrossed">Whether it has the two keys exchanged.</param>
internal sealed record CollisionStep(string Request, RequestKind Kind, bool IsCrossed);
