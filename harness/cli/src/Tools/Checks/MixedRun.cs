using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>
/// Rejects the combined history of a multi-workload run, which fits no single model, and points to the per-workload
/// files.
/// </summary>
internal static class MixedRun
{
    /// <exception cref="BadInputException">The file is such a history, and the model looks at values.</exception>
    public static void Refuse(string file, IHistoryModel model)
    {
        var folder = Path.Combine(Path.GetDirectoryName(file) ?? "", "histories");
        var isWhole = Path.GetFileName(file) is "history.jsonl" or "history.jsonl.gz";
        if (!isWhole || model.Name == "stats" || !Directory.Exists(folder))
            return;
        var parts = Directory.GetFiles(folder, "*.jsonl*").Select(part => $"histories/{Path.GetFileName(part)}")
            .DistinctBy(part => part.Split('.')[0], StringComparer.Ordinal).ToList();
        if (parts.Count < 2)
            return;
        throw new BadInputException(
            $"{file} mixes {parts.Count} workloads, which no single model fits: check one of the files beside it: "
            + $"{string.Join(", ", parts.Order(StringComparer.Ordinal))}.");
    }
}
