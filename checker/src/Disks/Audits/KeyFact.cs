using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>A data key that was successfully unwrapped with the KEK.</summary>
/// <param name="IsActive">Whether any sidecar of the last capture lists the key as active.</param>
internal sealed record KeyFact(uint Id, KeyPurpose Purpose, bool IsActive);
