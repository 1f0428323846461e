using System.Collections;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Scenarios;

/// <summary>The JSON schema of scenario files, made from the catalogues and from the types that the reader fills.</summary>
internal static class ScenarioSchema
{
    public static string Format()
    {
        var document = Record(ScenarioNames.FieldsOf(typeof(ScenarioDocument)));
        var fields = document["properties"]!;
        fields["version"] = new JsonObject { ["const"] = ScenarioDocument.CurrentVersion };
        fields["settings"] = Settings();
        fields["steps"] = new JsonObject { ["type"] = "array", ["minItems"] = 1, ["items"] = Step() };
        fields["expect"]!["items"]!["properties"]!["checkers"]!["items"] = OneOf(ScenarioNames.Checkers);
        document.Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        document.Insert(1, "title", "elastickv-jepsen scenario");
        document["definitions"] = new JsonObject { ["trigger"] = Record(ScenarioNames.FieldsOf(typeof(Trigger))) };
        return JsonLayout.Format(document);
    }

    private static JsonObject Settings()
    {
        var settings = Record(ScenarioNames.Settings);
        settings.Remove("required");
        var workload = $"({string.Join('|', WorkloadCatalogue.All.Select(kind => kind.Name))})";
        settings["properties"]!["workload"]!["pattern"] = $"^({workload}(, *|$))+$";
        foreach (var setting in ScenarioNames.Settings.Where(setting => Nullable.GetUnderlyingType(setting.PropertyType) is not null))
        {
            var schema = settings["properties"]![setting.Name]!;
            if (schema["enum"] is JsonArray choices)
                choices.Add(null);
            else
                schema["type"] = List([$"{schema["type"]}", "null"]);
        }

        return settings;
    }

    private static JsonObject Step()
    {
        var step = Record(ScenarioNames.FieldsOf(typeof(ScenarioStep)));
        var fields = step["properties"]!;
        fields["fault"] = OneOf(FaultCatalogue.All.Select(fault => fault.Name));
        fields["rollout"] = OneOf(ScenarioNames.Actions);
        fields["rollout-to"] = OneOf(RolloutAction.InOrder);
        fields["targets"]!["items"]!["pattern"] = "^(all|leader|leader-of-[1-5]|observed|follower-[1-8]|n[1-9]|same-as:.+)$";
        step["oneOf"] = new JsonArray(
        [
            .. ScenarioStep.Kinds.Select(kind =>
                new JsonObject { ["required"] = List([kind.Kind]), ["propertyNames"] = OneOf([kind.Kind, .. kind.Fields]) }),
        ]);
        step["allOf"] = new JsonArray([.. Parameters()]);
        return step;
    }

    /// <summary>One rule for the <c>with</c> of all faults that have the same parameters.</summary>
    private static IEnumerable<JsonObject> Parameters() =>
        from fault in FaultCatalogue.All
        let schema = Record(ScenarioNames.ParametersOf(fault.GetType()))
        group (fault.Name, Schema: schema) by schema.ToJsonString() into same
        select new JsonObject
        {
            ["if"] = new JsonObject
            {
                ["required"] = List(["fault"]),
                ["properties"] = new JsonObject { ["fault"] = OneOf(same.Select(item => item.Name)) },
            },
            ["then"] = new JsonObject { ["properties"] = new JsonObject { ["with"] = same.First().Schema } },
        };

    private static JsonObject Record(IEnumerable<JsonPropertyInfo> properties)
    {
        var all = properties.ToList();
        var schema = new JsonObject
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["properties"] = new JsonObject(all.Select(property => KeyValuePair.Create(property.Name, (JsonNode?)Of(property.PropertyType)))),
        };
        if (all.Exists(property => property.IsRequired))
            schema["required"] = List(all.Where(property => property.IsRequired).Select(property => property.Name));
        return schema;
    }

    private static JsonObject Of(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        var flag when flag == typeof(bool) => Typed("boolean"),
        var text when text == typeof(string) => Typed("string"),
        var whole when whole == typeof(int) || whole == typeof(uint) || whole == typeof(long) || whole == typeof(ulong) => Typed("integer"),
        var real when real == typeof(double) => Typed("number"),
        var seconds when seconds == typeof(TimeSpan) => new() { ["type"] = "number", ["minimum"] = 0 },
        var trigger when trigger == typeof(Trigger) => new() { ["$ref"] = "#/definitions/trigger" },
        var free when free == typeof(JsonObject) => Typed("object"),
        { IsEnum: true } choice => OneOf(Enum.GetValues(choice).Cast<object>().Select(value => $"{JsonSerializer.SerializeToNode(value, choice, ScenarioNames.Json)}")),
        { GenericTypeArguments: [_, var value] } => new() { ["type"] = "object", ["additionalProperties"] = Of(value) },
        { GenericTypeArguments: [var item] } list when list.IsAssignableTo(typeof(IEnumerable)) => new() { ["type"] = "array", ["items"] = Of(item) },
        var record => Record(ScenarioNames.FieldsOf(record)),
    };

    private static JsonObject Typed(string type) => new() { ["type"] = type };

    private static JsonObject OneOf(IEnumerable<string> names) => new() { ["enum"] = List(names) };

    private static JsonArray List(IEnumerable<string> items) => new([.. items.Select(item => JsonValue.Create(item))]);
}
