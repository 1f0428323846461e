using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// A follower that starts before the storage cutover registers its epoch only at a poll after the cutover. It encrypts
/// rows meanwhile, so a sidecar that is rebuilt from the registry repeats their nonces.
/// </summary>
internal sealed class EncryptsBeforeRegistering() : Defect("encrypts-before-registering", "U-27")
{
    /// <summary>Upstream takes up to 1 s. This is longer, so that a busy machine cannot miss the moment.</summary>
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1.9);

    public override string Summary =>
        "A node encrypts rows before it has registered its epoch, so a sidecar rebuilt from the registry reuses nonces.";

    public override Detector FoundBy => new("unregistered-epoch", "nonces");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Registrations), nameof(NodeSeams.Cipher)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        TimeSpan? cutoverSeen = null;
        return seams with
        {
            Cipher = parts => seams.Cipher(parts with { RegistersEarly = false }),
            Registrations = (cipher, status, now) =>
            {
                var sidecar = cipher.Sidecar;
                cutoverSeen ??= sidecar.StorageEnvelopeActive ? now : null;
                var isDue = status.IsLeader || cipher.AtStart.StorageEnvelopeActive || now - cutoverSeen >= Poll;
                return seams.Registrations(cipher, status, now)
                    .Where(writer => isDue || writer.DekId != sidecar.ActiveStorage);
            },
        };
    }
}
