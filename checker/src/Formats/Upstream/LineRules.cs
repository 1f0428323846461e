using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// Validates the entries in which a project declares its own data formats, flags and calls. An entry must not disable a
/// check on a built-in format.
/// </summary>
internal static partial class LineRules
{
    /// <summary>The combinations of fields that an inventory entry may have.</summary>
    public static IReadOnlyList<(Topic Topic, string? Is, string? Field)> Forms { get; } =
    [
        (Topic.Row, null, "like"),
        (Topic.Row, InventoryLine.Replicated, null),
        (Topic.Row, InventoryLine.Local, null),
        (Topic.Row, InventoryLine.Metadata, "max-bytes"),
        (Topic.Entry, null, "writes"),
        (Topic.Entry, null, "like"),
        (Topic.Version, null, "like"),
        (Topic.File, null, "max-bytes"),
        (Topic.Store, null, null),
        (Topic.Flag, null, "tested-by"),
        (Topic.Call, null, "tested-by"),
        (Topic.Refusal, null, "like"),
    ];

    /// <summary>
    /// Validates one name of an inventory entry. Returns an error message with a remedy, or null if it is valid.
    /// </summary>
    public static string? FindError(InventoryLine line, string name)
    {
        var topic = InventoryLine.FieldOf(line.Topic);
        var fields = line.Fields.Skip(1).Select(one => one.Name).Where(field => field != "is").ToList();
        if (fields.Count > 1 || !Forms.Contains((line.Topic, line.Is, fields.FirstOrDefault())))
        {
            var forms = Forms.Where(form => form.Topic == line.Topic).Select(form => Describe(form.Is, form.Field));
            return $"beside \"{topic}\", write {string.Join(", or ", forms)}";
        }

        var model = line.Like is null ? null : Inventory.Shipped.Find(line.Topic, line.Like);
        return line.Topic switch
        {
            not (Topic.Flag or Topic.Call) when Inventory.Shipped.Find(line.Topic, name) is not null =>
                $"the suite knows the {topic} \"{name}\" already, and no line can change its checks: remove it",
            not Topic.Refusal when line.Like is not null && model is null =>
                $"the suite knows no {topic} \"{line.Like}\": choose one of \"elastickv-jepsen formats --shipped\"",
            Topic.Row => FindRowError(line, name),
            Topic.Entry when !EntryName().IsMatch(name) =>
                $"\"{name}\" names nothing new in an entry: write a tag such as \"0e\", or such as \"operation 3\"",
            Topic.Entry when model is not null && (name.Length != 2 || model.Is == "keys") =>
                "only a tag can be read like another, and not like one that changes keys: say what it \"writes\"",
            Topic.Version when !IsVersionOf(name, line.Like!) =>
                $"\"{name}\" is no version of the format in \"like\": write its name and a number from 1 to 255",
            Topic.File or Topic.Store when !name.Any(char.IsLetter) || name[0] == '/' || name[^1] == '/' =>
                $"\"{name}\" names no {topic}: write its path within the data folder, with * for what varies",
            Topic.Flag when name[0] == '-' => $"write the flag \"{name}\" without its dashes",
            Topic.Call when !name.Contains('.', StringComparison.Ordinal) => "write a call as \"Service.Method\"",
            Topic.Refusal when name.Trim().Length < 8 => "a refusal needs at least 8 characters of its new wording",
            _ => null,
        };
    }

    private static string? FindRowError(InventoryLine line, string name)
    {
        if (name.Length is < 3 or > RowLayout.LongestPrefix || !Ascii.IsValid(name))
            return $"a row's prefix must have 3 to {RowLayout.LongestPrefix} ASCII characters";
        if (line.Is is InventoryLine.Local or InventoryLine.Replicated && name[0] is not ('!' or '_'))
            return $"\"{name}\" could be a client's key: write the whole prefix, which begins with ! or _";
        return Inventory.Shipped.FindLayout(Encoding.ASCII.GetBytes($"{name}\0\0\0\u0001k")) is { } known
            && known.Family != RowFamily.Other
            ? $"\"{name}\" is a part of \"{known.Prefix}\", and no line can change the checks of that: remove it"
            : null;
    }

    private static bool IsVersionOf(string name, string model) =>
        name.Split(' ') is [var format, [not '0', ..] number] && format == model.Split(' ')[0]
        && byte.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out _);

    private static string Describe(string? role, string? field) => (role, field) switch
    {
        (null, null) => "no other field",
        (null, _) => $"\"{field}\"",
        (_, null) => $"\"is\": \"{role}\"",
        _ => $"\"is\": \"{role}\" with \"{field}\"",
    };

    [GeneratedRegex(
        "^([0-9a-f]{2}|(operation|phase|(request|mutation|batch) field) [1-9][0-9]*)$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex EntryName();
}
