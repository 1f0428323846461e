namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>
/// Chooses the MIME type of a served file. Only the suite's own reports are served as HTML or SVG; everything else is
/// plain text or binary.
/// </summary>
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

    /// <summary>Checks whether a path names a file directly in a run's folder, not in a subfolder.</summary>
    private static bool IsOfTheRun(string path) => path.Count(letter => letter == '/') == 2;
}
