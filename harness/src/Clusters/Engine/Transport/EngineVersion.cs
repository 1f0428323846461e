using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>A version of the Engine's API, <c>1.41</c>.</summary>
internal sealed record EngineVersion(int Major, int Minor)
{
    /// <summary>The API version that this client targets.</summary>
    public static readonly EngineVersion Spoken = new(1, 41);

    /// <summary>
    /// Chooses the API version for an Engine that supports <paramref name="oldest"/> to <paramref name="newest"/>.
    /// </summary>
    /// <exception cref="EngineException">The Engine is too old.</exception>
    public static EngineVersion Negotiate(EngineVersion oldest, EngineVersion newest)
    {
        if (newest.IsOlderThan(Spoken))
            throw new EngineException($"the Docker Engine supports API versions up to {newest}, but the suite needs {Spoken}: install Docker 20.10 or later.");
        return Spoken.IsOlderThan(oldest) ? oldest : Spoken;
    }

    /// <exception cref="EngineException">The text is malformed.</exception>
    public static EngineVersion Parse(string? text) =>
        text?.Split('.') is [var major, var minor]
        && int.TryParse(major, NumberStyles.None, CultureInfo.InvariantCulture, out var first)
        && int.TryParse(minor, NumberStyles.None, CultureInfo.InvariantCulture, out var second)
            ? new EngineVersion(first, second)
            : throw new EngineException($"the server reports the invalid API version '{text}': check that it is a Docker Engine.");

    public bool IsOlderThan(EngineVersion other) => (Major, Minor).CompareTo((other.Major, other.Minor)) < 0;

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Major}.{Minor}");
}
