using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Bytes that are searched for: a canary, which may stand in some places, a secret key, which may stand nowhere, or neither of both: a control,
/// which may stand anywhere and shows that the search works.
/// </summary>
/// <param name="Value">The bytes.</param>
/// <param name="Canary">The canary, or null.</param>
/// <param name="Secret">What the secret is, or null.</param>
internal readonly record struct Marker(ReadOnlyMemory<byte> Value, Canary? Canary, string? Secret)
{
    /// <summary>The character encoding or quoting in which the bytes are the canary's text; null if they are its value itself.</summary>
    public string? Spelling { get; init; }

    /// <summary>Whether the spelling only quotes a few characters, so that its parts are those of the value itself.</summary>
    public bool IsQuoted { get; init; }

    public bool IsControl => Canary is null && Secret is null;
}
