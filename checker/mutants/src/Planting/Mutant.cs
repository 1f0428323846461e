namespace Elastickv.Jepsen.Mutants.Planting;

/// <summary>A code mutation that dotnet-stryker generated.</summary>
/// <param name="Number">The number that activates the mutant. It changes when mutants are regenerated.</param>
/// <param name="Id">Eight hexadecimal digits that stay the same as long as its file keeps its name and its line its text.</param>
/// <param name="File">Below <c>checker/src</c>, with <c>/</c>.</param>
/// <param name="Line">Where it begins, from 1.</param>
/// <param name="Original">The original source text.</param>
/// <param name="Replacement">The mutated source text.</param>
internal sealed record Mutant(int Number, string Id, string File, int Line, string Original, string Replacement)
{
    private const int Context = 24;
    private const int Longest = 110;

    /// <summary>The original and mutated text on one short line, starting just before their first difference.</summary>
    public string Change
    {
        get
        {
            var same = Math.Max(0, Original.AsSpan().CommonPrefixLength(Replacement) - Context);
            return $"{Cut(Original, same)} → {Cut(Replacement, same)}";
        }
    }

    /// <param name="area">A folder or a file below <c>checker/src</c>; empty for all of it.</param>
    public bool IsIn(string area) => area.Length == 0 || File == area || File.StartsWith(area.TrimEnd('/') + "/", StringComparison.Ordinal);

    private static string Cut(string text, int from) => (from > 0 ? "…" : "") + (text.Length - from > Longest ? text[from..(from + Longest)] + "…" : text[from..]);
}
