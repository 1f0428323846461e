using System.Reflection;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Builds the HTML report's template by inlining the embedded styles and scripts into <c>page.html</c>.
/// </summary>
internal static class PageTemplate
{
    private const string Entry = "main.js";

    private static readonly Assembly Home = typeof(PageTemplate).Assembly;

    public static string Read() => Part("page.html")
        .Replace("<!--generator-->", PageGenerator.Tag, StringComparison.Ordinal)
        .Replace("/*style*/", string.Concat(Names(".css").Select(Part)), StringComparison.Ordinal)
        .Replace("/*script*/", ScriptBundler.Of(Entry, Part), StringComparison.Ordinal);

    /// <summary>Lists the embedded page resources with the given suffix, sorted by name.</summary>
    public static IEnumerable<string> Names(string ending) => Home.GetManifestResourceNames()
        .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal) && name.EndsWith(ending, StringComparison.Ordinal))
        .Select(name => name[Prefix.Length..])
        .Order(StringComparer.Ordinal);

    /// <param name="name">Its path in the folder <c>Page</c>.</param>
    public static string Part(string name)
    {
        using var part = Home.GetManifestResourceStream(Prefix + name) ?? throw new InvalidOperationException($"the page has no part {name}");
        using var text = new StreamReader(part);
        return text.ReadToEnd();
    }

    private const string Prefix = "page/";
}
