using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Reads <c>known-issues.json</c>, a list of <see cref="KnownIssue"/>. The format is in <c>docs/known-issues.md</c>.</summary>
public static class KnownIssueFile
{
    /// <summary>Where it is looked for, if nobody says.</summary>
    public const string Name = "known-issues.json";

    /// <summary>The name of the list that is shipped with the suite: the bugs of elastickv d9a031d.</summary>
    public const string Shipped = "elastickv";

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    /// <exception cref="MalformedInputException">It is no such list; the message says where and why.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static ImmutableArray<KnownIssue> Read(string path) => Parse(File.ReadAllText(path), path);

    /// <summary>Reads the list called <see cref="Shipped"/>.</summary>
    public static ImmutableArray<KnownIssue> ReadShipped()
    {
        using var text = new StreamReader(typeof(KnownIssueFile).Assembly.GetManifestResourceStream($"known-issues/{Shipped}.json")!);
        return Parse(text.ReadToEnd(), Shipped);
    }

    private static ImmutableArray<KnownIssue> Parse(string text, string source)
    {
        try
        {
            var issues = JsonSerializer.Deserialize<ImmutableArray<KnownIssue>>(text, Options);
            KnownIssueValidator.CheckFields(issues, source);
            return issues;
        }
        catch (JsonException exception)
        {
            throw new MalformedInputException(
                source,
                (exception.LineNumber ?? -1) + 1,
                $"is not a list of known issues: {exception.Message}",
                exception);
        }
    }
}
