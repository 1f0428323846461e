using System.Collections.Immutable;

namespace Elastickv.Node.Encryption.Envelopes;

/// <summary>Thread-safe counters of decryption failures, by the reasons of spec §12.6.</summary>
public sealed class DecryptFailures
{
    private static readonly string[] Reasons = ["tag_mismatch", "unknown_key_id", "truncated", "bad_version"];

    private readonly long[] _counts = new long[Reasons.Length];

    public ImmutableSortedDictionary<string, long> Counts =>
        Reasons.Select((reason, i) => KeyValuePair.Create(reason, Volatile.Read(ref _counts[i]))).ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Counts an envelope error, and ignores other errors.</summary>
    public void Count(EncryptionError error)
    {
        var reason = error switch
        {
            EncryptionError.Integrity => 0,
            EncryptionError.UnknownKeyId => 1,
            EncryptionError.EnvelopeShort => 2,
            EncryptionError.EnvelopeVersion => 3,
            _ => -1,
        };
        if (reason >= 0)
            Interlocked.Increment(ref _counts[reason]);
    }
}
