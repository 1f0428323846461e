using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using static Elastickv.Jepsen.Cli.Launch.Schemas.TypeSchema;

namespace Elastickv.Jepsen.Cli.Tools.Manual;

/// <summary>The JSON Schemas of the configuration files, by their paths in the manual.</summary>
internal static class SchemaFiles
{
    public static IEnumerable<(string Path, string Text)> All =>
    [
        ("scenarios/scenario.schema.json", ScenarioSchema.Format()),
        ("schemas/campaign.schema.json", JsonLayout.Format(Titled(Of(typeof(CampaignDefinition)), "campaign"))),
        ("schemas/known-issues.schema.json", JsonLayout.Format(Titled(DescribeKnownIssues(), "known issues"))),
        ("schemas/jepsen.schema.json", JsonLayout.Format(Titled(DescribeProject(), "project file"))),
        ("schemas/formats.schema.json", JsonLayout.Format(Titled(DescribeFormats(), "formats"))),
    ];

    private static JsonObject DescribeFormats()
    {
        var schema = ListOf(AnyOf([.. LineRules.Forms.Select(form =>
        {
            var fields = new JsonObject { [InventoryLine.FieldOf(form.Topic)] = Of(typeof(string[])) };
            if (form.Is is not null)
                fields["is"] = OneOf([form.Is]);
            if (form.Field is not null)
                fields[form.Field] = form.Field == "max-bytes"
                    ? new() { ["type"] = "integer", ["minimum"] = 0, ["maximum"] = InventoryLine.MaxMetadataBytes }
                    : Of(form.Field == "writes" ? typeof(string[]) : typeof(string));
            var line = Record([]);
            (line["properties"], line["required"]) = (fields, List(fields.Select(one => one.Key)));
            return line;
        })]));
        (schema["allowComments"], schema["allowTrailingCommas"]) = (true, true);
        return schema;
    }

    private static JsonObject DescribeProject()
    {
        var schema = Record([]);
        schema["allowComments"] = true;
        schema["properties"]!["$schema"] = Of(typeof(string));
        foreach (var key in ProjectKey.All)
            schema["properties"]![key.Name] = Of(key.Type);
        return schema;
    }

    /// <summary>
    /// Returns the JSON Schema of a known-issue entry: a bug or a harmless error. An error may stand alone or in an
    /// <c>explains</c> list.
    /// </summary>
    private static JsonObject DescribeEntry()
    {
        var (error, wrapper) = (Of(typeof(LawfulErrorExplanation)), Record([]));
        error["properties"]!["kind"] = OneOf(["lawful-error"]);
        error["required"]!.AsArray().Add((JsonNode)"kind");
        wrapper["properties"]!["explains"] = ListOf(error.DeepClone().AsObject());
        wrapper["required"] = List(["explains"]);
        foreach (var name in (string[])["id", "link", "summary"])
            (error["properties"]![name], wrapper["properties"]![name]) = (Of(typeof(string)), Of(typeof(string)));
        return AnyOf(Define(typeof(KnownIssue)), error, wrapper);
    }

    private static JsonObject DescribeKnownIssues()
    {
        var document = Record([]);
        document["properties"] = new JsonObject
        {
            ["$schema"] = Of(typeof(string)),
            ["description"] = Of(typeof(string)),
            [KnownIssueFile.ListField] = ListOf(Reference("issue")),
        };
        document["required"] = List([KnownIssueFile.ListField]);
        var schema = AnyOf(document, ListOf(Reference("issue")), Reference("issue"));
        schema["definitions"] = new JsonObject
        {
            ["issue"] = DescribeEntry(),
            ["trigger"] = Define(typeof(IssueTrigger)),
        };
        return schema;
    }
}
