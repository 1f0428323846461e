using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Manual;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>docs</c>: writes the pages of the manual that are generated from the catalogues.</summary>
internal static class DocsCommand
{
    public static Command Create(ImmutableArray<Fault> faults)
    {
        var folder = new Argument<string>("folder") { Description = "An existing folder. The files are replaced." };
        var command = new Command("docs", "Write the generated pages of the manual, and the JSON Schemas.") { folder };
        command.SetAction(parsed =>
        {
            var path = parsed.GetRequiredValue(folder);
            if (!Directory.Exists(path))
                throw new BadInputException($"{path} is not a folder: create it, or name another one.");
            var root = parsed.RootCommandResult.Command;
            File.WriteAllText(Path.Combine(path, "commands.md"), CommandReference.Format(root));
            File.WriteAllText(Path.Combine(path, "faults.md"), CataloguePages.FormatFaults(faults));
            File.WriteAllText(Path.Combine(path, "scenarios.md"), CataloguePages.FormatScenarios(ScenarioCatalogue.All));
            if (Path.Combine(path, "promises.md") is var promises && File.Exists(promises))
                File.WriteAllText(promises, PromiseManual.Update(File.ReadAllText(promises)));
            if (Path.Combine(path, "findings.md") is var findings && File.Exists(findings))
                File.WriteAllText(findings, FindingsPage.Update(File.ReadAllText(findings)));
            foreach (var (name, text) in SchemaFiles.All)
            {
                Directory.CreateDirectory(Path.Combine(path, Path.GetDirectoryName(name)!));
                File.WriteAllText(Path.Combine(path, name), text);
            }

            parsed.InvocationConfiguration.Output.WriteLine($"Wrote the pages and the schemas in {path}.");
        });
        return command;
    }
}
