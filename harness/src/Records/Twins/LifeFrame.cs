using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>One step of a life, with what each build showed after it.</summary>
/// <param name="Step">The step, in words.</param>
/// <param name="Base">Null if there is no base build.</param>
internal sealed record LifeFrame(
    string Step, [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] LifeSide? Base, LifeSide Candidate);
