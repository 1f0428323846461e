using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <param name="Id">The mutant's stable ID.</param>
/// <param name="By">The full name of the test that killed the mutant.</param>
internal sealed record Outcome(string Id, Fate Fate, string? By = null)
{
    [JsonIgnore]
    public bool IsNoticed => Fate is Fate.Killed or Fate.Timeout;
}
