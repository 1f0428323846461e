using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Mutants;

/// <summary>What a run is asked for; <see cref="CommandLine"/> tells what each means.</summary>
internal sealed record Settings(
    string Planted, string[] Tests, string Reasons, string Output, string[] Areas, int Sample, int Seed, double Patience,
    Regex Filter, bool SurvivorsOnly, int Workers);
