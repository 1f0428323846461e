using System.CommandLine;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Mutants;

/// <summary>The command that <c>make mutants</c> runs after dotnet-stryker has generated the mutants.</summary>
internal static class CommandLine
{
    private const int BadInput = 254;

    /// <returns>0 if every score meets its threshold, 1 if not, 2 if interrupted, 254 for invalid input.</returns>
    public static int Run(string[] arguments, TextWriter output, TextWriter error, CancellationToken stop)
    {
        var planted = new Option<DirectoryInfo>("--planted") { Description = "The folder with Stryker's mutated assembly and its reports.", Required = true };
        var tests = new Option<FileInfo[]>("--tests") { Description = "An assembly of tests; may be repeated.", Required = true };
        var reasons = new Option<DirectoryInfo>("--reasons") { Description = "The folder with the recorded reasons why mutants survive.", Required = true };
        var folder = new Option<DirectoryInfo>("--output") { Description = "The folder for outcomes and reports.", Required = true };
        var areas = new Option<string[]>("--area") { Description = "Only these folders or files below checker/src.", AllowMultipleArgumentsPerToken = true };
        var sample = new Option<int>("--sample") { Description = "How many mutants to sample from each part.", DefaultValueFactory = _ => int.MaxValue };
        var seed = new Option<int>("--seed") { Description = "The seed of the sample.", DefaultValueFactory = _ => 1 };
        var patience = new Option<double>("--patience") { Description = "CPU seconds after which a mutant counts as survived.", DefaultValueFactory = _ => 1 };
        var filter = new Option<string>("--filter") { Description = "Only tests whose full name matches this regular expression.", DefaultValueFactory = _ => "" };
        var survivors = new Option<bool>("--survivors") { Description = "Skip the mutants that earlier runs killed." };
        var workers = new Option<int>("--workers") { Description = "How many mutants are tried at once.", DefaultValueFactory = _ => Environment.ProcessorCount };
        var command = new RootCommand("Runs the checker's tests against its mutants.") { planted, tests, reasons, folder, areas, sample, seed, patience, filter, survivors, workers };
        command.SetAction(parsed =>
        {
            var settings = new Settings(
                parsed.GetRequiredValue(planted).FullName,
                Array.ConvertAll(parsed.GetRequiredValue(tests), file => file.FullName),
                parsed.GetRequiredValue(reasons).FullName, parsed.GetRequiredValue(folder).FullName,
                parsed.GetValue(areas) ?? [], parsed.GetValue(sample), parsed.GetValue(seed), parsed.GetValue(patience), new Regex(parsed.GetRequiredValue(filter)), parsed.GetValue(survivors),
                parsed.GetValue(workers));
            if (settings is not { Sample: > 0, Patience: > 0, Workers: > 0 })
                throw new InvalidDataException("nothing would be tried: sample, patience and workers must be above 0.");
            return new MutationRun(settings, output).Run(stop) ? 0 : 1;
        });

        try
        {
            var parsed = command.Parse(arguments);
            return parsed.Errors is [var first, ..]
                ? throw new InvalidDataException($"{first.Message} checker/mutants/README.md lists the options.")
                : parsed.Invoke(new InvocationConfiguration { Output = output, EnableDefaultExceptionHandler = false });
        }
        catch (Exception wrong) when (wrong is InvalidDataException or IOException or RegexParseException)
        {
            error.WriteLine(wrong.Message);
            return BadInput;
        }
        catch (OperationCanceledException)
        {
            error.WriteLine("Interrupted. SURVIVORS=1 continues with the mutants that are not killed yet.");
            return 2;
        }
    }
}
