using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Mutants.Planting;

namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>A part of the checker that has a score of its own.</summary>
/// <param name="Area">A folder or a file below <c>checker/src</c>; empty for all of it.</param>
/// <param name="Population">How many mutants it has.</param>
/// <param name="Drawn">Those that are tried.</param>
internal sealed record Part(string Area, int Population, IReadOnlyList<Mutant> Drawn)
{
    /// <summary>What a wrong verdict would come from must be tested best.</summary>
    private static readonly string[] Critical = ["Consistency/Linearizability", "Consistency/Transactions", "Disks/Canaries", "Disks/Envelopes", "Disks/Nonces"];

    /// <summary>The least share of its mutants that tests must notice.</summary>
    public double Bar => Critical.Any(critical => $"{Area}/".StartsWith($"{critical}/", StringComparison.Ordinal)) ? 0.95 : 0.85;

    /// <summary>A simple random sample of each area. A mutant's lot hangs on its id and the seed only, so a change elsewhere leaves the sample as it was.</summary>
    /// <param name="areas">None for the whole, the critical parts and the explanations.</param>
    /// <param name="sample">How many of each, at the most.</param>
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
