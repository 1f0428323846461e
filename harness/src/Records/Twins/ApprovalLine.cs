using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>
/// One approved change: <c>DIGEST DIRECTION SUBJECT: ITEM | ITEM; now: VALUE; example: EXAMPLE; requests: JSON</c>. The
/// values and the requests are optional, and a comment may follow.
/// </summary>
/// <param name="Digest">Covers the direction, the subject and the base's outcome in the example.</param>
/// <param name="Subject">The call, query or operation; empty for a rewording or a new fact in a report.</param>
/// <param name="Items">The inputs, fields, facts or words that are approved.</param>
/// <param name="Example">The steps of a life, or a protocol with a colon and a request.</param>
internal sealed partial record ApprovalLine(
    string Digest, Direction Direction, string Subject, ImmutableArray<string> Items, string Example)
{
    public const int DigestLength = 12;
    public const string LooserOption = "--looser", RejectedOption = "--rejected";

    private const string Separator = " | ", ExampleMark = "; example: ", Arrow = "\" -> \"";
    private const string ValuesMark = "; now: ", RequestsMark = "; requests: ";

    /// <summary>What the approved build shows in the example of a life. The line counts only while it does.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    /// <summary>All that is needed to send the example's request again; null for other examples.</summary>
    public string? Requests { get; init; }

    /// <summary>Names the example in a report.</summary>
    public string Key => $"{Digest} {Example}{FormatValues()}";

    /// <summary>The protocol of an example that is a request; null for a life.</summary>
    public string? Protocol => Example.Split(": ", 2) is [var name, _] && name.All(char.IsAsciiLetterOrDigit)
        ? name
        : null;

    /// <summary>The option without which <c>approve</c> does not write this line; null if it needs none.</summary>
    public string? Option => Direction == Direction.Looser ? LooserOption : IsRejected ? RejectedOption : null;

    /// <summary>Whether the new reply is known to be wrong.</summary>
    public bool IsRejected => Subject.EndsWith(TwinDifference.Rejected, StringComparison.Ordinal);

    /// <summary>The direction and the subject, as a line begins.</summary>
    public string Title => $"{Spell(Direction)} {Subject}".TrimEnd();

    [GeneratedRegex(
        @"^(?<digest>[0-9a-f]{12})\s+(?<direction>halts|looser|stricter|changed|reworded)( (?<subject>.*?))??: "
            + "(?<items>.+?)(; now: (?<values>.+?))?; example: (?<example>.+?)(; requests: (?<requests>[{].+?[}]))?"
            + "( #(?![0-9a-f]{6}($|[ ;]))(?<comment>.*))?$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Form { get; }

    /// <summary>Matches the start of a comment. A shortened text ends in a digest, which looks similar.</summary>
    [GeneratedRegex(" #(?![0-9a-f]{6}$)", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CommentMark { get; }

    public static string Spell(Direction direction) => direction.ToString().ToLowerInvariant();

    /// <param name="old">The base's outcome in the example.</param>
    public static ApprovalLine Create(
        Direction direction, string subject, IEnumerable<string> items, string example, string old) => new(
        Hash($"{Spell(direction)} {subject} {old}"),
        direction,
        Clean(subject).Replace(": ", " ", StringComparison.Ordinal),
        [.. items.Select(Clean).Distinct(StringComparer.Ordinal)],
        CommentMark.Replace(Clean(example), "#"));

    /// <summary>Returns null if the text does not have this form.</summary>
    public static ApprovalLine? Parse(string? text) => Form.Match(Squeeze(text ?? "")) is { Success: true } line
        ? new(
            line.Groups["digest"].Value,
            Enum.Parse<Direction>(line.Groups["direction"].Value, ignoreCase: true),
            line.Groups["subject"].Value,
            [.. line.Groups["items"].Value.Split(Separator)],
            line.Groups["example"].Value)
        {
            Values = [.. line.Groups["values"].Value.Split(Separator, StringSplitOptions.RemoveEmptyEntries)],
            Requests = line.Groups["requests"] is { Success: true } requests ? requests.Value : null,
        }
        : null;

    /// <summary>Returns the comment at the end of a line, without its mark; empty if there is none.</summary>
    public static string ReadComment(string text) => Form.Match(Squeeze(text)).Groups["comment"].Value.Trim();

    public static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..DigestLength];

    /// <summary>Makes a node's text fit for a line, so that it is read back as one item.</summary>
    public static string Clean(string text) => $" {Squeeze(PrintableText.Of(text))} "
        .Replace("| ", "/ ", StringComparison.Ordinal).Replace(ExampleMark, ", example: ", StringComparison.Ordinal)
        .Replace(ValuesMark, ", now: ", StringComparison.Ordinal)
        .Replace(RequestsMark, ", requests: ", StringComparison.Ordinal).Trim();

    /// <summary>Formats the item of a rewording.</summary>
    public static string FormatWords(IEnumerable<string> old, IEnumerable<string> now) =>
        $"\"{string.Join(' ', old)}{Arrow}{string.Join(' ', now)}\"";

    /// <summary>Joins the lines of each change. The first line of a change gives its example.</summary>
    public static List<ApprovalLine> Join(IEnumerable<ApprovalLine> lines)
    {
        var joined = new List<ApprovalLine>();
        foreach (var line in lines)
        {
            if (joined.FindIndex(line.IsSameChange) is >= 0 and var at)
                joined[at] = joined[at].With(line);
            else
                joined.Add(line);
        }

        return joined;
    }

    public ApprovalLine With(IEnumerable<string> items) =>
        this with { Items = [.. Items.Union(items, StringComparer.Ordinal)] };

    /// <summary>Adds the items of another line, and its values if they are of the same example.</summary>
    public ApprovalLine With(ApprovalLine other) =>
        With(other.Items).WithValues(other.Example == Example ? other.Values : []);

    public ApprovalLine WithValues(IEnumerable<string> values) => this with
    {
        Values = [.. Values.Union(values.Select(Clean).Where(value => value is not ""), StringComparer.Ordinal)],
    };

    /// <summary>Checks whether the example still has an approved item, the base's outcome and all new values.</summary>
    /// <param name="changes">The lines that would approve the changes which the example shows now.</param>
    public bool IsShownBy(IReadOnlyCollection<ApprovalLine> changes) =>
        changes.Any(one => HasSameExample(one) && one.Items.Any(item => Names(one.Direction, one.Subject, item)))
        && !Values.Except(changes.SelectMany(one => one.Values), StringComparer.Ordinal).Any();

    public bool Names(Direction direction, string subject, string item) =>
        Direction == direction && Subject == subject && Items.Contains(item, StringComparer.Ordinal);

    public bool HasSameExample(ApprovalLine other) => (Digest, Example) == (other.Digest, other.Example);

    /// <summary>
    /// Checks whether two lines are about one change. A life quotes less of an error than a reply does, so rewordings
    /// are one change if the words of one are among those of the other.
    /// </summary>
    public bool IsSameChange(ApprovalLine other) => Direction == other.Direction && Subject == other.Subject
        && (Direction != Direction.Reworded
            || Items.Any(one => other.Items.Any(second => Includes(one, second) || Includes(second, one))));

    public override string ToString() =>
        $"{Digest} {Title}: {string.Join(Separator, Items)}{FormatValues()}{ExampleMark}{Example}"
        + (Requests is null ? "" : RequestsMark + Requests);

    private string FormatValues() => Values.IsEmpty ? "" : ValuesMark + string.Join(Separator, Values);

    private static string Squeeze(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static bool Includes(string whole, string part) => whole.Split(Arrow).Zip(part.Split(Arrow))
        .All(sides => !ListWords(sides.Second).Except(ListWords(sides.First), StringComparer.Ordinal).Any());

    private static string[] ListWords(string side) => side.Split([' ', '"'], StringSplitOptions.RemoveEmptyEntries);
}
