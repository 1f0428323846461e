using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans.Files;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Adds entries to the text of a list of known issues, and keeps its comments and layout.</summary>
internal static class KnownIssueAppender
{
    private const string EmptyList = "[\n]\n";

    private static readonly JsonSerializerOptions Layout = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private static readonly JsonReaderOptions Syntax = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    /// <summary>
    /// Returns the list's text with entries appended. Skips equivalent entries, and adds a number to an id that is
    /// taken.
    /// </summary>
    /// <param name="path">The list, which is only read. Null, a missing file or an empty one begins a new list.</param>
    /// <returns>The new text, and the ids that were added.</returns>
    /// <exception cref="MalformedInputException">The file is not a list of known issues.</exception>
    public static (string Text, IReadOnlyList<string> Added) Append(string? path, IEnumerable<JsonObject> entries)
    {
        var text = Path.Exists(path) ? ConfigFile.ReadText(path) : "";
        text = string.IsNullOrWhiteSpace(text) ? EmptyList : text;
        var issues = KnownIssueFile.Parse(text, path ?? "");
        var rules = issues.Select(Describe).ToHashSet(StringComparer.Ordinal);
        var ids = issues.Select(issue => issue.Id).ToHashSet(StringComparer.Ordinal);
        var added = new List<JsonNode>();
        foreach (var entry in entries.Where(entry => rules.Add(Describe(ConfigFile.Bind<KnownIssue>(entry)))))
        {
            var copy = entry.DeepClone();
            for (var number = 2; !ids.Add($"{copy["id"]}"); number++)
                copy["id"] = $"{entry["id"]}-{number}";
            added.Add(copy);
        }

        return (added.Count == 0 ? text : Insert(text, added), added.ConvertAll(entry => $"{entry["id"]}"));
    }

    /// <summary>
    /// Returns a key for detecting equivalent entries, which omits the fields that authors usually edit.
    /// </summary>
    private static string Describe(KnownIssue issue) => JsonSerializer.Serialize(
        issue with { Id = "", Link = "", Summary = null, Scenario = null, Avoid = null, Despite = [] },
        ConfigFile.Options);

    private static string Insert(string text, List<JsonNode> entries)
    {
        var newline = text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        var block = $"\n{string.Join(",\n", entries.Select(entry => entry.ToJsonString(Layout)))}"
            .ReplaceLineEndings($"{newline}  ");
        var bytes = Encoding.UTF8.GetBytes(text);
        var reader = new Utf8JsonReader(bytes, Syntax);
        MoveToList(ref reader);
        var start = (int)reader.TokenStartIndex;
        if (reader.TokenType == JsonTokenType.StartObject)
        {
            reader.Skip();
            var end = (int)reader.BytesConsumed;
            return $"{Slice(..start)}[{Slice(start..end)},{block}{newline}]{Slice(end..)}";
        }

        var last = start + 1;
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            reader.Skip();
            last = (int)reader.BytesConsumed;
        }

        // Between the last entry and the bracket there may be comments and a trailing comma.
        var close = (int)reader.TokenStartIndex;
        var gap = Slice(last..close);
        var comma = last == start + 1 || HasComma(gap) ? "" : ",";
        return $"{Slice(..last)}{comma}{gap.TrimEnd()}{block}{newline}{Slice(close..)}";

        string Slice(Range range) => Encoding.UTF8.GetString(bytes.AsSpan(range));
    }

    private static void MoveToList(ref Utf8JsonReader reader)
    {
        reader.Read();
        var search = reader;
        while (search.Read() && search.TokenType == JsonTokenType.PropertyName)
        {
            if (search.ValueTextEquals(KnownIssueFile.ListField))
            {
                search.Read();
                reader = search;
                return;
            }

            search.Skip();
        }
    }

    private static bool HasComma(string gap)
    {
        try
        {
            return ConfigFile.Parse($"[0{gap} 0]", "") is not null;
        }
        catch (MalformedInputException)
        {
            return false;
        }
    }
}
