using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>What became of a mutant, in Stryker's words.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Fate>))]
internal enum Fate
{
    /// <summary>No test reaches it.</summary>
    NoCoverage,

    /// <summary>Every test that was tried passes with it.</summary>
    Survived,

    /// <summary>A test fails with it, and not without it.</summary>
    Killed,

    /// <summary>A test does not end with it.</summary>
    Timeout,
}
