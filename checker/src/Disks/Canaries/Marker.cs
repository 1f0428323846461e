using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// A byte sequence to search for: a canary (allowed in some locations), a secret key (allowed nowhere), or a positive
/// control (allowed anywhere).
/// </summary>
/// <param name="Secret">A description of the secret, or null.</param>
internal readonly record struct Marker(ReadOnlyMemory<byte> Value, Canary? Canary, string? Secret)
{
    /// <summary>
    /// The name of the character encoding or quoting applied to the canary, or null for its raw value.
    /// </summary>
    public string? Spelling { get; init; }

    /// <summary>
    /// Whether this is a quoted form of the value. Quoting changes few characters, so the search for fragments of the
    /// raw value covers it.
    /// </summary>
    public bool IsQuoted { get; init; }

    public bool IsControl => Canary is null && Secret is null;
}
