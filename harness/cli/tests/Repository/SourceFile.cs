using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>A source file: its namespace, the types it declares, and every dotted name that stands in it, usings included.</summary>
/// <param name="Path">Relative to the <c>src</c> folder it stands in, with <c>/</c>.</param>
/// <param name="Namespace">As declared.</param>
/// <param name="Types">The names of its outermost types.</param>
/// <param name="Usings">The namespaces it imports.</param>
/// <param name="Names">The other dotted names in it: <c>Json.Token.Parse</c> needs no using where <c>Json</c> lies beside the file's own folder.</param>
internal sealed partial record SourceFile(string Path, string Namespace, IReadOnlySet<string> Types, IReadOnlyList<string> Usings, IReadOnlySet<string> Names)
{
    private const int Timeout = 10_000;

    /// <summary>Every capitalized word in it, found on demand.</summary>
    public IEnumerable<string> Words { get; private init; } = [];

    /// <summary>The first folders of its path; empty for a file that lies beside the project.</summary>
    /// <param name="level">How many folders at the most.</param>
    public string Folder(int level) => string.Join('/', Path.Split('/')[..^1].Take(level));

    public static SourceFile Parse(string path, string text) => new(
        path,
        NamespaceLine().Match(text).Groups["name"].Value,
        TypeLine().Matches(text).Select(match => match.Groups["name"].Value).ToHashSet(StringComparer.Ordinal),
        [.. UsingLine().Matches(text).Select(match => match.Groups["name"].Value)],
        DottedName().Matches(UsingLine().Replace(text, "")).Select(match => match.Value).ToHashSet(StringComparer.Ordinal))
    {
        Words = Word().Matches(text).Select(match => match.Value),
    };

    [GeneratedRegex(@"\b[A-Z]\w*", RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex Word();

    [GeneratedRegex(@"^namespace (?<name>[\w.]+);", RegexOptions.Multiline | RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex NamespaceLine();

    [GeneratedRegex(@"^using (static )?(\w+ = )?(?<name>[\w.]+);", RegexOptions.Multiline | RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex UsingLine();

    [GeneratedRegex(@"^[\w ]*\b(class|struct|interface|enum|record|delegate [\w<>?]+) (?<name>\w+)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex TypeLine();

    [GeneratedRegex(@"(?<![\w.])[A-Z]\w*(\.[A-Z]\w*)+", RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex DottedName();
}
