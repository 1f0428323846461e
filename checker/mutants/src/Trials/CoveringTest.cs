using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>The cost and coverage of a test, measured with no mutant active.</summary>
/// <param name="Steps">The number of times that the test passes a mutation site.</param>
/// <param name="Seconds">Its processor time.</param>
/// <param name="Reached">The numbers of the mutants that the test covers.</param>
/// <param name="IsCutOff">Whether the test hit the step limit, so that only its beginning is measured and used.</param>
internal sealed record CoveringTest(TestName Name, long Steps, double Seconds, int[] Reached, bool IsCutOff = false);
