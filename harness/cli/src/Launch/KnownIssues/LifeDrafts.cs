using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Drafts known-issue entries for the violations that lives have found.</summary>
internal static class LifeDrafts
{
    public const string Advice = "The draft for a life covers the lives that take its steps in that order. "
        + "If others show the bug, widen its trigger.";

    private const int IdDigits = 6;

    /// <summary>Returns an entry for each new violation in the folder of a campaign or a comparison.</summary>
    /// <exception cref="BadInputException">A stored life or violation is unknown.</exception>
    public static List<JsonObject> Read(string folder)
    {
        try
        {
            return
            [
                .. from report in new[] { folder, Path.Combine(folder, LivesResult.Name) }.Select(TwinReport.Read)
                   from found in report?.Differences ?? []
                   where found is { Life: not null, Violation: not null, Fixes: null, Returns: null }
                   select Create(Life.Parse(found.Life!), found.Violation!),
            ];
        }
        catch (FormatException error)
        {
            throw new BadInputException($"cannot read a life in {folder}: {error.Message}.", error);
        }
    }

    private static JsonObject Create(Life life, string violation)
    {
        if (LifeViolations.Rank(violation) < 0)
            throw new FormatException($"the violation {violation} is unknown: run the lives again");
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{life}\n{violation}")));
        var steps = life.ListPrefixes().Select(one =>
            one.Step.Name.Replace("+", "[+]", StringComparison.Ordinal).Replace(".", "[.]", StringComparison.Ordinal)
            + (one.From is null ? "" : " <[^>]*>"));
        return new()
        {
            ["id"] = $"{LifeViolations.Split(violation).Kind}-{hash[..IdDigits]}",
            ["link"] = "",
            ["summary"] = LifeViolations.Describe(violation),
            ["lives"] = new JsonArray(new JsonObject
            {
                ["trigger"] = $"^{string.Join(",(.*,)? ", steps)}(,|$)",
                ["shows"] = new JsonArray(violation),
                ["shortest"] = new JsonArray($"{life}"),
            }),
        };
    }
}
