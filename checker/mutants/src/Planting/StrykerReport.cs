using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Mutants.Planting;

/// <summary>Reads the mutants out of dotnet-stryker's report, which follows the schema of mutation-testing-elements.</summary>
internal static class StrykerReport
{
    private const string Root = "checker/src/";

    /// <summary>Returns all mutants that Stryker would test, in source order.</summary>
    public static List<Mutant> Mutants(JsonNode report) =>
        [.. report["files"]!.AsObject().OrderBy(file => file.Key, StringComparer.Ordinal).SelectMany(file => In(file.Key.Split(Root)[^1], file.Value!))];

    public static int NumberOf(JsonNode mutant) => int.Parse((string)mutant["id"]!, System.Globalization.CultureInfo.InvariantCulture);

    private static IEnumerable<Mutant> In(string file, JsonNode content)
    {
        var lines = ((string)content["source"]!).Split('\n');
        var twins = new Dictionary<string, int>();
        var planted = content["mutants"]!.AsArray().OfType<JsonNode>().Where(IsPlanted).ToList();
        foreach (var mutant in planted.Where(mutant => !IsBlockAroundOthers(mutant, planted)).OrderBy(mutant => Place(mutant, "start")).ThenBy(NumberOf))
        {
            var (start, end) = (Place(mutant, "start"), Place(mutant, "end"));
            var original = OneLine(string.Join('\n', [.. lines[start.Line..end.Line], lines[end.Line][..end.Column]])[start.Column..]);
            var replacement = OneLine((string)mutant["replacement"]!);
            var looks = $"{file}\n{lines[start.Line].Trim()}\n{original}\n{replacement}";
            var twin = twins[looks] = twins.GetValueOrDefault(looks) + 1;
            var id = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{looks}\n{twin}")), 0, 4);
            yield return new Mutant(NumberOf(mutant), id, file, start.Line + 1, original, replacement);
        }
    }

    /// <summary>
    /// Checks whether a mutant was compiled into the assembly. Mutants reported as filtered out count too: the filter
    /// only keeps Stryker from running tests.
    /// </summary>
    private static bool IsPlanted(JsonNode mutant) => (string?)mutant["status"] is not ("CompileError" or "Ignored") || (string?)mutant["statusReason"] == "Removed by mutate filter";

    /// <summary>
    /// Checks whether a mutant removes a block that contains other mutants. Stryker does not count such a mutant.
    /// </summary>
    private static bool IsBlockAroundOthers(JsonNode mutant, List<JsonNode> planted) =>
        ((string)mutant["mutatorName"]!).StartsWith("Block", StringComparison.Ordinal)
        && planted.Exists(other => other != mutant && Place(other, "start").CompareTo(Place(mutant, "start")) >= 0 && Place(other, "end").CompareTo(Place(mutant, "end")) <= 0);

    private static (int Line, int Column) Place(JsonNode mutant, string edge) => ((int)mutant["location"]![edge]!["line"]! - 1, (int)mutant["location"]![edge]!["column"]! - 1);

    private static string OneLine(string text) => string.Join(' ', text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
}
