using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Carving;

/// <summary>One of the run's values, and where it begins in the plaintext of an envelope.</summary>
internal readonly record struct SealedValue(Canary Canary, int Position);
