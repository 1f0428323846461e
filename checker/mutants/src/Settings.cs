using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Mutants;

/// <summary>The options of a mutation run, as described in <see cref="CommandLine"/>.</summary>
internal sealed record Settings(
    string Planted, string[] Tests, string Reasons, string Output, string[] Areas, int Sample, int Seed, double Patience,
    Regex Filter, bool SurvivorsOnly, int Workers);
