using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>The status of a tested mutant, using Stryker's names.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Fate>))]
internal enum Fate
{
    NoCoverage,

    /// <summary>Every test that was run passes with the mutant.</summary>
    Survived,

    /// <summary>A test fails with the mutant, but not without it.</summary>
    Killed,

    /// <summary>A test exceeds its step or time limit with the mutant.</summary>
    Timeout,
}
