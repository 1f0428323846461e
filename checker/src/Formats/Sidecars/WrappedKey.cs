using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Formats.Sidecars;

/// <summary>A data key as a sidecar or a log entry carries it.</summary>
internal sealed record WrappedKey(uint Id, KeyPurpose Purpose, ReadOnlyMemory<byte> Wrapped)
{
    public static IEnumerable<WrappedKey> In(Sidecar? sidecar) =>
        sidecar?.Keys.Select(key => new WrappedKey(key.Key, key.Value.Purpose, key.Value.Wrapped)) ?? [];

    public bool Equals(WrappedKey? other) => other?.Id == Id && Wrapped.Span.SequenceEqual(other.Wrapped.Span);

    public override int GetHashCode() => (int)Id;
}
