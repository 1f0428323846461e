using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Elastickv.Jepsen.Harness.Plans.Files;

/// <summary>
/// Validates configuration JSON against a .NET type. Unlike the serializer's errors, its messages name the field and
/// the expected value.
/// </summary>
internal static class ConfigShape
{
    /// <summary>Returns a copy of the node that the serializer can read.</summary>
    /// <exception cref="JsonException">The node does not match the type.</exception>
    public static JsonNode Fit(JsonNode? node, Type type, string path)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        var contract = ConfigFile.Options.GetTypeInfo(type);
        if (contract.Kind == JsonTypeInfoKind.Enumerable)
            return FitList(node, contract.ElementType!, path);
        if (contract.Kind == JsonTypeInfoKind.None && type != typeof(JsonObject))
            return ConfigValue.Fit(node, type, path);
        if (node is not JsonObject fields)
            throw ConfigValue.Mismatch(node, path, "an object");
        return contract.Kind switch
        {
            JsonTypeInfoKind.Object => FitRecord(fields, contract, path),
            JsonTypeInfoKind.Dictionary => new JsonObject(fields.Select(item => KeyValuePair.Create(
                item.Key, (JsonNode?)Fit(item.Value, contract.ElementType!, Join(path, item.Key))))),
            _ => fields.DeepClone(),
        };
    }

    /// <summary>
    /// Normalizes a list, wrapping a single item. Rejects a number for a list of strings, since it may be meant as a
    /// count.
    /// </summary>
    private static JsonArray FitList(JsonNode? node, Type item, string path) => node switch
    {
        JsonArray list => new JsonArray([.. list.Select((child, index) => Fit(child, item, $"{path}[{index}]"))]),
        _ when item == typeof(string) && node?.GetValueKind() != JsonValueKind.String =>
            throw ConfigValue.Mismatch(node, path, "a string or a list of strings"),
        null => throw ConfigValue.Mismatch(node, path, "a list"),
        _ => new JsonArray(Fit(node, item, path)),
    };

    private static JsonObject FitRecord(JsonObject fields, JsonTypeInfo contract, string path)
    {
        var fitted = new JsonObject();
        if (contract.PolymorphismOptions is { TypeDiscriminatorPropertyName: var tag } family)
        {
            var kinds = family.DerivedTypes.ToDictionary(kind => $"{kind.TypeDiscriminator}", StringComparer.Ordinal);
            if (!kinds.TryGetValue($"{fields[tag]}", out var chosen))
                throw ConfigValue.Mismatch(fields[tag], Join(path, tag), $"one of {string.Join(", ", kinds.Keys)}");
            fitted[tag] = fields[tag]!.DeepClone();
            contract = ConfigFile.Options.GetTypeInfo(chosen.DerivedType);
        }

        var known = contract.Properties.Where(property => property.Set is not null).ToList();
        foreach (var (name, value) in fields.Where(item => !fitted.ContainsKey(item.Key)))
        {
            var property = known.Find(candidate => candidate.Name == name) ?? throw new JsonException(
                $"unknown field \"{Join(path, name)}\"; "
                + $"use one of {string.Join(", ", known.Select(one => one.Name))}.");
            var isTextList = property.CustomConverter is not null && property.PropertyType == typeof(string);
            fitted[name] = value is null && property.IsSetNullable
                ? null
                : Fit(value, isTextList ? typeof(string[]) : property.PropertyType, Join(path, name));
        }

        return known.Find(property => property.IsRequired && !fitted.ContainsKey(property.Name)) is { } missing
            ? throw new JsonException($"the field \"{Join(path, missing.Name)}\" is missing; add it.")
            : fitted;
    }

    private static string Join(string path, string name) => path.Length == 0 ? name : $"{path}.{name}";
}
