using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>Resolves the git conflict of two branches that have each recorded a fix in the project file.</summary>
internal static partial class ProjectConflict
{
    private static readonly JsonDocumentOptions Syntax =
        new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    [GeneratedRegex(
        @"^<{7} [^\n]*\n(?<ours>.*?)(^\|{7} .*?)?^={7}\r?\n(?<theirs>.*?)^>{7} [^\n]*\n",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Hunk { get; }

    /// <summary>Returns the text with the fixed bugs of both sides. Any other conflict stays.</summary>
    public static string Resolve(string text)
    {
        if (!Hunk.IsMatch(text))
            return text;
        var (ours, theirs) = (Hunk.Replace(text, "${ours}"), Hunk.Replace(text, "${theirs}"));
        try
        {
            if (ListFixed(ours) is not { } own || ListFixed(theirs) is not { } other
                || !Blank(ours).SequenceEqual(Blank(theirs)))
                return text;
            return other.Except(own, StringComparer.Ordinal).ToList() is [_, ..] added
                ? ProjectEditor.Append(ours, ProjectKey.DropKnown, added)
                : ours;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            return text;
        }
    }

    private static List<string>? ListFixed(string text) =>
        (JsonNode.Parse(text, documentOptions: Syntax)?[ProjectKey.DropKnown] as JsonArray)?.Select(id => $"{id}")
            .ToList();

    private static byte[] Blank(string text) =>
        ProjectEditor.Replace(Encoding.UTF8.GetBytes(text), ProjectKey.DropKnown, "");
}
