using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;
using static Elastickv.Jepsen.Cli.Launch.Schemas.TypeSchema;

namespace Elastickv.Jepsen.Cli.Launch.Scenarios;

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
        document["definitions"] = new JsonObject { ["trigger"] = Record(ScenarioNames.FieldsOf(typeof(Trigger))) };
        return JsonLayout.Format(Titled(document, "scenario"));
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
            else if (schema["type"] is JsonArray types)
                types.Add((JsonNode)"null");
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

    /// <summary>
    /// Returns the schema rules for a step's <c>with</c> field, one per group of faults with identical parameters.
    /// </summary>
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
}
