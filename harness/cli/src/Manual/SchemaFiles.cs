using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Scenarios;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using static Elastickv.Jepsen.Cli.Schemas.TypeSchema;

namespace Elastickv.Jepsen.Cli.Manual;

/// <summary>The JSON Schemas of the three kinds of configuration file, by their paths in the manual.</summary>
internal static class SchemaFiles
{
    public static IEnumerable<(string Path, string Text)> All =>
    [
        ("scenarios/scenario.schema.json", ScenarioSchema.Format()),
        ("schemas/campaign.schema.json", JsonLayout.Format(Titled(Of(typeof(CampaignDefinition)), "campaign"))),
        ("schemas/known-issues.schema.json", JsonLayout.Format(Titled(DescribeKnownIssues(), "known issues"))),
    ];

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
            ["issue"] = Define(typeof(KnownIssue)),
            ["trigger"] = Define(typeof(IssueTrigger)),
        };
        return schema;
    }
}
