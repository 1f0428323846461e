namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>How a browser takes a file. Only pages that the suite wrote may be pages: what nodes and clients wrote is text or bytes, whatever stands in it.</summary>
internal static class FileKind
{
    private const string Text = "text/plain; charset=utf-8";

    public static string Of(string name) => Path.GetFileName(name) switch
    {
        "report.html" or "promises.html" when IsOfTheRun(name) => "text/html; charset=utf-8",
        var file when IsOfTheRun(name) && file.EndsWith(".svg", StringComparison.Ordinal) => "image/svg+xml",
        var file when file.EndsWith(".json", StringComparison.Ordinal) || file.EndsWith(".jsonl", StringComparison.Ordinal) || file.EndsWith(".txt", StringComparison.Ordinal)
            || file.EndsWith(".log", StringComparison.Ordinal) => Text,
        _ => "application/octet-stream",
    };

    /// <summary>Whether a path, <c>&lt;name&gt;/&lt;time&gt;/…</c>, is of a file that stands in the run's own folder, and not in one of a node.</summary>
    private static bool IsOfTheRun(string path) => path.Count(letter => letter == '/') == 2;
}
