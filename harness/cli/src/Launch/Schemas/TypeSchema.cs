using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Cli.Launch.Schemas;

/// <summary>Derives JSON Schemas from the types that <see cref="ConfigFile"/> fills.</summary>
internal static class TypeSchema
{
    public static JsonObject Titled(JsonObject schema, string title)
    {
        schema.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        schema.Insert(1, "title", $"elastickv-jepsen {title}");
        return schema;
    }

    /// <summary>
    /// Returns a type's schema. Triggers become a <c>$ref</c>, because they are reused and recursive.
    /// </summary>
    public static JsonObject Of(Type type) => type == typeof(Trigger) || type == typeof(IssueTrigger)
        ? Reference("trigger")
        : Define(Nullable.GetUnderlyingType(type) ?? type);

    public static JsonObject Define(Type type) => ConfigFile.Options.GetTypeInfo(type) switch
    {
        { PolymorphismOptions: { } family } => Family(family),
        { Kind: JsonTypeInfoKind.Object } record =>
            Record(record.Properties.Where(property => property.Set is not null)),
        { Kind: JsonTypeInfoKind.Enumerable } names when names.ElementType == typeof(string) =>
            new() { ["type"] = List(["array", "string"]), ["items"] = Typed("string") },
        { Kind: JsonTypeInfoKind.Enumerable, ElementType: { IsEnum: true } item } => AnyOf(Of(item), ListOf(Of(item))),
        { Kind: JsonTypeInfoKind.Enumerable } list => ListOf(Of(list.ElementType!)),
        { Kind: JsonTypeInfoKind.Dictionary } map =>
            new() { ["type"] = "object", ["additionalProperties"] = Of(map.ElementType!) },
        var value => Value(value.Type),
    };

    public static JsonObject Record(IEnumerable<JsonPropertyInfo> properties)
    {
        var all = properties.ToList();
        var schema = new JsonObject
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["properties"] = new JsonObject(all.Select(one => KeyValuePair.Create(one.Name, (JsonNode?)Field(one)))),
        };
        if (all.Exists(property => property.IsRequired))
            schema["required"] = List(all.Where(property => property.IsRequired).Select(property => property.Name));
        return schema;
    }

    public static JsonObject Reference(string name) => new() { ["$ref"] = $"#/definitions/{name}" };

    public static JsonObject ListOf(JsonObject item) => new() { ["type"] = "array", ["items"] = item };

    public static JsonObject AnyOf(params JsonNode[] choices) => new() { ["anyOf"] = new JsonArray(choices) };

    public static JsonObject OneOf(IEnumerable<string> names) => new() { ["enum"] = List(names) };

    public static JsonArray List(IEnumerable<string> items) => new([.. items.Select(item => JsonValue.Create(item))]);

    /// <summary>Returns a property's schema. A string with a custom converter also accepts an array.</summary>
    private static JsonObject Field(JsonPropertyInfo property) =>
        Of(property.CustomConverter is not null && property.PropertyType == typeof(string)
            ? typeof(string[])
            : property.PropertyType);

    private static JsonObject Family(JsonPolymorphismOptions family) => AnyOf([.. family.DerivedTypes.Select(kind =>
    {
        var (schema, tag) = (Of(kind.DerivedType), family.TypeDiscriminatorPropertyName);
        schema["properties"]!.AsObject().Insert(0, tag, new JsonObject { ["const"] = $"{kind.TypeDiscriminator}" });
        schema["required"] = List([tag, .. schema["required"]?.AsArray().GetValues<string>() ?? []]);
        return schema;
    })]);

    private static JsonObject Value(Type type) => Type.GetTypeCode(type) switch
    {
        _ when type.IsEnum => OneOf(Enum.GetValues(type).Cast<object>()
            .Select(value => $"{JsonSerializer.SerializeToNode(value, type, ConfigFile.Options)}")),
        _ when type == typeof(TimeSpan) => new()
        {
            ["type"] = List(["number", "string"]),
            ["minimum"] = 0,
            ["pattern"] = "^[0-9.]+ ?(ms|s|m|h)?$",
        },
        TypeCode.Boolean => Typed("boolean"),
        TypeCode.String => Typed("string"),
        TypeCode.Double => Typed("number"),
        TypeCode.Object => Typed("object"),
        _ => Typed("integer"),
    };

    private static JsonObject Typed(string type) => new() { ["type"] = type };
}
