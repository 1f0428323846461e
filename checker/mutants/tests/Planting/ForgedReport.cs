using System.Text.Json;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Mutants.Tests.Planting;

/// <summary>Reports as Stryker writes them.</summary>
internal static class ForgedReport
{
    public static JsonNode Of(string source, params IEnumerable<object> mutants) =>
        JsonSerializer.SerializeToNode(new { files = new Dictionary<string, object> { ["/any/checker/src/Disks/One.cs"] = new { source, mutants } } })!;

    public static object Mutant(int id, int line, int from, int to, string replacement, string mutatorName = "Any", string status = "Ignored", string statusReason = "Removed by mutate filter") =>
        new { id = $"{id}", replacement, mutatorName, status, statusReason, location = new { start = new { line, column = from }, end = new { line, column = to } } };
}
