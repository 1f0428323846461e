using Elastickv.Jepsen.Mutants.Workers;

namespace Elastickv.Jepsen.Mutants.Trials;

/// <summary>A test as it runs with no mutant switched on.</summary>
/// <param name="Name">Which one.</param>
/// <param name="Steps">How often it passes the place of a mutant.</param>
/// <param name="Seconds">Its processor time.</param>
/// <param name="Reached">The numbers of the mutants whose places it passes.</param>
/// <param name="IsCutOff">It takes more steps than these; only its beginning is known, and used.</param>
internal sealed record CoveringTest(TestName Name, long Steps, double Seconds, int[] Reached, bool IsCutOff = false);
