using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Mutants.Planting;

namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>A source folder or file of the checker that gets its own mutation score.</summary>
/// <param name="Area">A folder or a file below <c>checker/src</c>; empty for all of it.</param>
/// <param name="Population">How many mutants it has.</param>
/// <param name="Drawn">The sampled mutants.</param>
internal sealed record Part(string Area, int Population, IReadOnlyList<Mutant> Drawn)
{
    /// <summary>
    /// The areas that require a higher mutation score, because a bug there would produce a wrong verdict.
    /// </summary>
    private static readonly string[] Critical = ["Consistency/Linearizability", "Consistency/Transactions", "Disks/Canaries", "Disks/Envelopes", "Disks/Nonces"];

    /// <summary>The minimum fraction of this part's mutants that the tests must kill.</summary>
    public double Bar => Critical.Any(critical => $"{Area}/".StartsWith($"{critical}/", StringComparison.Ordinal)) ? 0.95 : 0.85;

    /// <summary>
    /// Draws a random sample of each area. A mutant's rank depends only on its ID and the seed, so unrelated changes do
    /// not reshuffle the sample.
    /// </summary>
    /// <param name="areas">The areas; empty for the whole checker, the critical areas and <c>Explanations</c>.</param>
    /// <param name="sample">The maximum sample size per area.</param>
    /// <exception cref="InvalidDataException">An area has no mutant.</exception>
    public static List<Part> Draw(IEnumerable<Mutant> mutants, string[] areas, int sample, int seed)
    {
        var shuffled = mutants.OrderBy(mutant => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {mutant.Id}")))).ToList();
        areas = areas.Length > 0 ? areas : ["", .. Critical, "Explanations"];
        return [.. areas.Select(area => shuffled.FindAll(mutant => mutant.IsIn(area)) is { Count: > 0 } all
            ? new Part(area, all.Count, [.. all.Take(sample)])
            : throw new InvalidDataException($"checker/src/{area} has no mutant: name a folder or a file below checker/src, such as Disks/Nonces."))];
    }
}
