using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Jobs.CodeCoverage;

/// <summary>Reads the branches of Cobertura reports.</summary>
internal static partial class CoberturaFile
{
    [GeneratedRegex(@"\((?<executed>[0-9]{1,6})/(?<all>[0-9]{1,6})\)", RegexOptions.None, 1000)]
    private static partial Regex Counts { get; }

    /// <summary>Extracts the source method from the compiler-generated name of a lambda or state machine.</summary>
    [GeneratedRegex(@"<(?<method>[\w.]+)>[a-z]__", RegexOptions.None, 1000)]
    private static partial Regex Generated { get; }

    /// <summary>
    /// Merges reports by taking each line's highest count. This is a lower bound, because Cobertura does not record
    /// which branches ran.
    /// </summary>
    /// <exception cref="BadInputException">A file is no such report.</exception>
    public static List<CoveredLine> Read(IEnumerable<string> paths) =>
    [
        .. from found in paths.SelectMany(ReadOne)
           group found.Line by (found.Method, found.Line.File, found.Line.Line) into same
           select same.MaxBy(line => line.Executed)!,
    ];

    private static List<(string Method, CoveredLine Line)> ReadOne(string path)
    {
        try
        {
            using var stream = File.OpenRead(path);
            using var reader = XmlReader.Create(stream, new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore });
            var report = XDocument.Load(reader);
            if (report.Descendants("line").Any(IsContradictory))
                throw new FormatException("it counts all branches of a line that never ran as executed");
            var lines = report.Descendants("class").SelectMany(ReadClass).ToList();
            return lines.Count > 0 ? lines : throw new FormatException("it lists no branches");
        }
        catch (Exception e) when (e is XmlException or FormatException or OverflowException or IOException
            or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"cannot read {path} ({ErrorLine.Of(e.Message)}): give a Cobertura report or a folder of Go counters.",
                e);
        }
    }

    /// <summary>
    /// Detects a line with no hits but full branch coverage, which dotnet-coverage reports after a session snapshot.
    /// </summary>
    private static bool IsContradictory(XElement line) => (string?)line.Attribute("hits") == "0"
        && line.Attribute("condition-coverage")?.Value.StartsWith("100%", StringComparison.Ordinal) == true;

    private static IEnumerable<(string Method, CoveredLine Line)> ReadClass(XElement type) =>
        from method in type.Descendants("method")
        let name = (string?)method.Attribute("name") ?? ""
        let fullName = $"{(string?)type.Attribute("name")}.{name}"
        let origin = Generated.Match(fullName)
        from line in method.Descendants("line")
        let counts = Counts.Match((string?)line.Attribute("condition-coverage") ?? "")
        where counts.Success
        select (fullName, new CoveredLine(
            (string?)type.Attribute("filename") ?? "",
            origin.Success ? origin.Groups["method"].Value : name,
            (int?)line.Attribute("number") ?? 0,
            int.Parse(counts.Groups["all"].ValueSpan, CultureInfo.InvariantCulture),
            int.Parse(counts.Groups["executed"].ValueSpan, CultureInfo.InvariantCulture)));
}
