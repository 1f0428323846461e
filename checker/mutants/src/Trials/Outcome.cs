using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>What the trial of one mutant came to.</summary>
/// <param name="Id">The mutant's lasting id.</param>
/// <param name="Fate">Whether it was noticed.</param>
/// <param name="By">The full name of the test that noticed it.</param>
internal sealed record Outcome(string Id, Fate Fate, string? By = null)
{
    [JsonIgnore]
    public bool IsNoticed => Fate is Fate.Killed or Fate.Timeout;
}
