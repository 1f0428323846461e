using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>A reviewer's recorded explanation of why a mutant survives.</summary>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
/// <param name="Text">Why no test can kill the mutant, or which test would.</param>
internal sealed partial record Reason(string Kind, string Text)
{
    /// <summary>
    /// The reasons why a mutant may survive: same behavior (<c>equivalent</c>), only time or memory differs
    /// (<c>cost</c>), or a test is missing (<c>untested</c>).
    /// </summary>
    public static readonly string[] Kinds = ["equivalent", "cost", "untested"];

    /// <summary>
    /// Reads the reasons by mutant ID from lines <c>ID [ID …] KIND: TEXT</c> in a folder's text files. Skips empty
    /// lines and those that begin with <c>#</c>.
    /// </summary>
    /// <exception cref="InvalidDataException">A line is malformed.</exception>
    public static Dictionary<string, Reason> Read(string folder)
    {
        var reasons = new Dictionary<string, Reason>();
        foreach (var file in Directory.EnumerateFiles(folder, "*.txt").Order(StringComparer.Ordinal))
        {
            foreach (var (number, line) in File.ReadLines(file).Index().Where(line => line.Item.Trim() is not ("" or ['#', ..])))
            {
                var parts = Line().Match(line).Groups;
                if (!Kinds.Contains(parts["kind"].Value))
                    throw new InvalidDataException($"{file}:{number + 1} is not a valid reason: write ID [ID …] {string.Join('|', Kinds)}: TEXT.");
                foreach (var id in parts["id"].Captures.Select(capture => capture.Value))
                    reasons[id] = new Reason(parts["kind"].Value, parts["text"].Value);
            }
        }

        return reasons;
    }

    public override string ToString() => $"{Kind}: {Text}";

    [GeneratedRegex(@"^((?<id>[0-9a-f]{8}) +)+(?<kind>[a-z]+): (?<text>\S.*)$", RegexOptions.ExplicitCapture)]
    private static partial Regex Line();
}
