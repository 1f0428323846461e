using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>
/// Coerces configuration scalars to their target type: 1201 to "1201", "5" to 5, or "2s" to a duration.
/// </summary>
internal static partial class ConfigValue
{
    private const int MaxQuoted = 40;

    /// <exception cref="JsonException">It is not a value of this type.</exception>
    public static JsonNode Fit(JsonNode? node, Type type, string path)
    {
        var isTime = type == typeof(TimeSpan)
            || path.EndsWith("seconds", StringComparison.Ordinal)
            || path.EndsWith("time-limit", StringComparison.Ordinal);
        if (node is not null && IsReadable(node, type))
            return node.DeepClone();
        if (type == typeof(string) && node?.GetValueKind() is JsonValueKind.True or JsonValueKind.False
            && path.Contains("env.", StringComparison.Ordinal))
        {
            return JsonValue.Create($"{node}");
        }

        return node is JsonValue && Coerce($"{node}", type, isTime) is { } other && IsReadable(other, type)
            ? other
            : throw Mismatch(node, path, Describe(type));
    }

    public static JsonException Mismatch(JsonNode? node, string path, string wanted)
    {
        var found = node switch
        {
            null => "null",
            JsonArray => "a list",
            JsonObject => "an object",
            _ => node.ToJsonString() is { Length: <= MaxQuoted } text ? text : "this long value",
        };
        return new JsonException($"{(path.Length == 0 ? "it" : $"\"{path}\"")} must be {wanted}, not {found}.");
    }

    private static JsonValue? Coerce(string text, Type type, bool isTime)
    {
        if (type == typeof(bool))
            return bool.TryParse(text, out var flag) ? JsonValue.Create(flag) : null;
        if (Quantity().Match(text) is not { Success: true } match)
            return null;
        if (type == typeof(string))
            return JsonValue.Create(text);
        var unit = match.Groups["unit"].Value;
        var scale = unit switch { "ms" => 0.001m, "m" => 60, "h" => 3600, _ => 1 };
        var number = decimal.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) * scale;
        return unit.Length > 0 && !isTime
            ? null
            : JsonValue.Create(decimal.IsInteger(number) ? decimal.Truncate(number) : number);
    }

    private static bool IsReadable(JsonNode node, Type type)
    {
        try
        {
            return node.Deserialize(type, ConfigFile.Options) is not double number || double.IsFinite(number);
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string Describe(Type type) => Type.GetTypeCode(type) switch
    {
        _ when type.IsEnum => "one of " + string.Join(", ", Enum.GetValues(type).Cast<object>()
            .Select(value => JsonSerializer.SerializeToNode(value, type, ConfigFile.Options))),
        _ when type == typeof(TimeSpan) => "a time of up to a week, in seconds or like \"500ms\"",
        TypeCode.Boolean => "true or false",
        TypeCode.Int32 => $"a whole number up to {int.MaxValue}",
        TypeCode.Int64 => "a whole number",
        TypeCode.UInt32 or TypeCode.UInt64 => "a whole number from 0",
        TypeCode.Double => "a number",
        _ => "a string",
    };

    [GeneratedRegex(
        @"^(?<number>-?[0-9]{1,20}(\.[0-9]{1,9})?) ?(?<unit>ms|s|m|h)?\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Quantity();
}
