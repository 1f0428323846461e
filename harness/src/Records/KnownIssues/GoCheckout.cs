using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Finds the functions that known issues name in the user's checkout of the node.</summary>
internal static class GoCheckout
{
    private static readonly EnumerationOptions Tree = new()
    {
        RecurseSubdirectories = true,
        AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
    };

    /// <summary>Finds the enclosing Go module, stopping at the nearest git root.</summary>
    public static string? FindModule(string start)
    {
        for (var folder = new DirectoryInfo(start); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "go.mod")))
                return folder.FullName;
            if (Path.Exists(Path.Combine(folder.FullName, ".git")))
                break;
        }

        return null;
    }

    /// <summary>Locates a source in the checkout around the working directory.</summary>
    public static string Locate(string source) => Locate(source, FindModule("."));

    /// <summary>
    /// Returns a source as <c>FILE:LINE FUNCTION</c>, with the place that the function has in the checkout. Returns it
    /// unchanged if there is no checkout, or if the function has left its file and its new one is not certain.
    /// </summary>
    /// <param name="source"><c>FILE FUNCTION</c>, where a method is <c>TYPE.NAME</c>. A line is ignored.</param>
    public static string Locate(string source, string? module)
    {
        if (module is null || source.Split(' ') is not [var place, var function]
            || place.Split(':')[0] is var file && !file.EndsWith(".go", StringComparison.Ordinal))
            return source;
        var receiver = function.Split('.') is [var type, _] ? $@"\((\w+ )?\*?{Regex.Escape(type)}(\[.*?\])?\) " : "";
        var declaration = new Regex(
            $@"^func {receiver}{Regex.Escape(function.Split('.')[^1])}[(\[]", RegexOptions.NonBacktracking);
        try
        {
            var found = Find(file).ToList() is [var own, ..] ? [own] : ListFiles(module).SelectMany(Find).ToList();
            return found is [var only] ? $"{only} {function}" : source;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return source;
        }

        IEnumerable<string> Find(string path) =>
            from line in (File.Exists(Path.Join(module, path)) ? File.ReadLines(Path.Join(module, path)) : []).Index()
            where line.Item.StartsWith("func ", StringComparison.Ordinal) && declaration.IsMatch(line.Item)
            select $"{path}:{line.Index + 1}";
    }

    private static IEnumerable<string> ListFiles(string module) => Directory.EnumerateFiles(module, "*.go", Tree)
        .Where(path => !path.EndsWith("_test.go", StringComparison.Ordinal))
        .Select(path => Path.GetRelativePath(module, path));
}
