using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Reads <c>known-issues.json</c>, a list of <see cref="KnownIssue"/>. The format is in <c>docs/known-issues.md</c>.</summary>
internal static class KnownIssueFile
{
    public const string Name = "known-issues.json";

    /// <summary>The name of the list that is shipped with the suite: the bugs of elastickv 1b8cafce2.</summary>
    public const string Shipped = Provenance.ShippedList;

    /// <summary>The field that holds the list when the file is an object, a form that allows <c>$schema</c>.</summary>
    public const string ListField = "issues";

    private static readonly Lazy<ImmutableArray<KnownIssue>> ShippedList = new(() => Parse(ReadShippedText(), Shipped));

    /// <summary>The whole list called <see cref="Shipped"/>, with its fixed bugs.</summary>
    internal static ImmutableArray<KnownIssue> ShippedIssues => ShippedList.Value;

    /// <exception cref="MalformedInputException">
    /// The file is invalid; the message gives the location and reason.
    /// </exception>
    public static ImmutableArray<KnownIssue> Read(string path) => ReadAll([path == Shipped ? $"./{path}" : path])[0];

    /// <summary>Reads the open entries of the list called <see cref="Shipped"/>.</summary>
    public static ImmutableArray<KnownIssue> ReadShipped() => ReadAll([Shipped])[0].RemoveAll(issue => issue.IsFixed);

    /// <summary>The list called <see cref="Shipped"/> as it was written, with its comments.</summary>
    public static string ReadShippedText()
    {
        var resource = typeof(KnownIssueFile).Assembly.GetManifestResourceStream($"known-issues/{Shipped}.json")!;
        using var text = new StreamReader(resource);
        return text.ReadToEnd();
    }

    /// <summary>
    /// Reads several known-issue lists together, so that an issue may refer to an issue in another list.
    /// </summary>
    /// <param name="sources">Paths, or <see cref="Shipped"/>.</param>
    /// <returns>The issues of each source.</returns>
    /// <exception cref="MalformedInputException">
    /// A list is invalid; the message gives the location and reason.
    /// </exception>
    public static ImmutableArray<ImmutableArray<KnownIssue>> ReadAll(IReadOnlyList<string> sources) =>
        ReadAll(sources, ConfigFile.ReadText);

    internal static ImmutableArray<ImmutableArray<KnownIssue>> ReadAll(
        IReadOnlyList<string> sources, Func<string, string> readText)
    {
        var lists = sources
            .Select(source => source == Shipped ? ShippedList.Value : Parse(readText(source), source))
            .ToImmutableArray();
        var ids = lists.SelectMany(list => list).Select(issue => issue.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var (list, source) in lists.Zip(sources))
        {
            var unresolved = list.Select(issue => issue with { Despite = issue.Despite.RemoveAll(ids.Contains) });
            KnownIssueValidator.CheckFields([.. unresolved], source);
        }

        return lists;
    }

    internal static ImmutableArray<KnownIssue> Parse(string text, string source)
    {
        var root = ConfigFile.Parse(text, source);
        LawfulEntry.CompleteAll(root is JsonObject document ? document[ListField] ?? root : root);
        try
        {
            return root is JsonObject fields && fields.ContainsKey(ListField)
                ? ConfigFile.Bind<Document>(root).Issues
                : ConfigFile.Bind<ImmutableArray<KnownIssue>>(root);
        }
        catch (JsonException exception)
        {
            var reason = $"is not a list of known issues: {exception.Message}";
            throw new MalformedInputException(source, 0, reason, exception);
        }
    }

    private sealed record Document(
        ImmutableArray<KnownIssue> Issues,
        [property: JsonPropertyName("$schema")] string? Schema = null,
        string? Description = null);
}
