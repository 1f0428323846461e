using System.CommandLine;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary><c>--scenarios</c>: further scenarios, such as a project's own files, which join a campaign.</summary>
internal sealed class ScenariosOption : Option<string[]>
{
    public ScenariosOption()
        : base("--scenarios")
    {
        Description = "A scenario, its file, or a folder of files, to run in addition. Can be repeated.";
        HelpName = "path";
        Arity = ArgumentArity.OneOrMore;
    }

    /// <param name="seed">For the files that have none.</param>
    /// <exception cref="BadInputException">A path names no scenario.</exception>
    public CampaignSource AddTo(CampaignSource source, ParseResult parsed, ulong seed)
    {
        var isBuiltIn = (parsed.GetValue(this) ?? [])
            .ToLookup(name => !Path.Exists(name) && ScenarioCatalogue.All.Any(one => one.Name == name));
        var parts = isBuiltIn[false].SelectMany(ListFiles)
            .Select(file => new CampaignPart { Scenarios = [file], Seeds = [ScenarioFile.Read(file).Seed ?? seed] })
            .Concat(isBuiltIn[true].Select(name => new CampaignPart { Scenarios = [name], Seeds = [seed] }))
            .ToList();
        return parts.Count == 0 ? source : source with { For = (planner, time) => Add(source.For(planner, time)) };

        CampaignDefinition Add(CampaignDefinition usual) =>
            CampaignFile.ResolveFiles(usual with { Parts = [.. parts, .. usual.Parts] }, Environment.CurrentDirectory);
    }

    private IEnumerable<string> ListFiles(string path) =>
        Array.FindAll(Directory.Exists(path) ? Directory.GetFiles(path) : [path], ScenarioFile.IsPath) is [_, ..] files
            ? files.Order(StringComparer.Ordinal)
            : throw new BadInputException($"{Name} {path} has no scenario: name a .json file, or a folder with some.");
}
