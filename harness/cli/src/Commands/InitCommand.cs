using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>init</c>: writes the project files into a checkout without overwriting any.</summary>
internal sealed partial class InitCommand
{
    private const string Summary = $"Write {ProjectFile.Name} and the empty lists that it names, so that other "
        + "commands need no options. Existing files are left as they are.";

    private const string DefaultBinary = "elastickv";

    private readonly Argument<string> _folder = new("folder")
    {
        Description = "The root of elastickv's checkout.",
        DefaultValueFactory = _ => ".",
    };

    private readonly Option<string?> _binary = new("--node-binary")
    {
        Description = $"The binary to test. [default: {DefaultBinary} in that folder]",
    };

    private readonly Option<string?> _image = new("--image") { Description = "The image to test instead." };

    private readonly Option<string?> _workflow = new("--workflow")
    {
        Description = "Also writes a GitHub workflow, which takes the suite from this repository and revision.",
        HelpName = "OWNER/REPOSITORY@REF",
    };

    private readonly Option<string?> _jobs = new("--jobs")
    {
        Description = $"The jobs of that workflow, from {string.Join(", ", WorkflowTemplate.Names)}. Begin with "
            + $"fixed, one short job for the fixed bugs. [default: {WorkflowTemplate.DefaultJobs}]",
        HelpName = "names",
    };

    public static Command Create()
    {
        var init = new InitCommand();
        var command = new Command("init", Summary)
        {
            init._folder, init._binary, init._image, init._workflow, init._jobs,
        };
        command.SetAction(init.Run);
        return command;
    }

    private int Run(ParseResult parsed)
    {
        var (folder, output) = (parsed.GetRequiredValue(_folder), parsed.InvocationConfiguration.Output);
        var (binary, image) = (parsed.GetValue(_binary), parsed.GetValue(_image));
        if (!Directory.Exists(folder))
            throw new BadInputException($"{folder} is not a folder: name the root of elastickv's checkout.");
        if (binary is "" || image is "" || (binary is not null && image is not null))
            throw new BadInputException("name one build: give either --node-binary or --image a value.");

        binary = binary is null ? DefaultBinary : MakePortable(binary, folder);
        var node = $"\"{(image is null ? "node-binary" : "image")}\": {JsonSerializer.Serialize(image ?? binary)}";
        var isNew = !Path.Exists(Path.Combine(folder, ProjectFile.Name));
        List<(string Path, string Text)> files =
            [.. isNew ? ProjectTemplates.Companions : [], (ProjectFile.Name, ProjectTemplates.FormatProject(node))];
        var jobs = ReadJobs(parsed);
        if (parsed.GetValue(_workflow) is { } suite)
            files.Add((WorkflowTemplate.Path, FormatWorkflow(suite, jobs)));
        var hasWritten = false;
        foreach (var (name, text) in files)
        {
            var isWritten = TryCreate(Path.Combine(folder, name), text);
            hasWritten |= isWritten;
            output.WriteLine(isWritten ? $"wrote {name}" : $"kept  {name}: it exists");
            foreach (var line in name == WorkflowTemplate.Path ? DescribeWorkflow(parsed, jobs, isWritten) : [])
                output.WriteLine($"      {line}");
        }

        var build = isNew && image is null && !File.Exists(Path.Combine(folder, binary))
            ? $"go build -o {ShellWords.Quote(binary)} . && "
            : "";
        output.WriteLine(
            hasWritten ? $"Commit these files. Next: {build}{Executable.Name} rollout" : "Nothing was changed.");
        return ExitCode.Valid;
    }

    /// <summary>Lists what the workflow's jobs cost, and the command that chooses other jobs.</summary>
    private string[] DescribeWorkflow(ParseResult parsed, ImmutableArray<string> jobs, bool isWritten)
    {
        var folder = parsed.GetRequiredValue(_folder);
        var (path, init) = folder is "."
            ? (WorkflowTemplate.Path, "init")
            : (Path.Combine(folder, WorkflowTemplate.Path), $"init {ShellWords.Quote(folder)}");
        var replace =
            $"  rm {ShellWords.Quote(path)} && {Executable.Name} {init} --workflow {parsed.GetValue(_workflow)} --jobs";
        if (!isWritten)
            return ["To change its jobs, replace it and any edits in it:", $"{replace} {string.Join(',', jobs)}"];

        var costs = WorkflowTemplate.ListCosts(jobs).Concat(jobs.Contains("fixed")
            ? ["The job fixed tests nothing until you record a fix with known-issue --fixed, or add a reproduction."]
            : []);
        if (parsed.GetValue(_jobs) is null)
            return ["To begin with one short job instead:", $"{replace} fixed", .. costs];
        return WorkflowTemplate.Names.FirstOrDefault(name => !jobs.Contains(name)) is { } next
            ? [.. costs, "To add a job later:", $"{replace} {string.Join(',', jobs.Add(next))}"]
            : [.. costs];
    }

    private static string MakePortable(string binary, string folder) =>
        Path.GetRelativePath(folder, binary) is var relative && relative is ['.', '.', ..] && Path.IsPathRooted(binary)
            ? binary
            : relative;

    private ImmutableArray<string> ReadJobs(ParseResult parsed)
    {
        var text = parsed.GetValue(_jobs);
        if (text is not null && parsed.GetValue(_workflow) is null)
            throw new BadInputException("--jobs needs a workflow: add --workflow OWNER/REPOSITORY@REF.");
        var names = (text ?? WorkflowTemplate.DefaultJobs)
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return names.Length > 0 && NameChoice.Read("job", [.. names], WorkflowTemplate.Names) is [_, ..] jobs
            ? jobs
            : throw new BadInputException("--jobs selects no job: name one, such as fixed.");
    }

    private static string FormatWorkflow(string suite, ImmutableArray<string> jobs) =>
        Suite().Match(suite) is { Success: true } match
            ? WorkflowTemplate.Format(match.Groups["repository"].Value, match.Groups["revision"].Value, jobs)
            : throw new BadInputException($"--workflow {suite} does not name the suite on GitHub: "
                + "write OWNER/REPOSITORY@REF, with a tag or commit.");

    private static bool TryCreate(string path, string text)
    {
        if (Path.Exists(path))
            return false;
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            using var file = new StreamWriter(new FileStream(path, FileMode.CreateNew));
            file.Write(text);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException($"cannot write {path}: {failure.Message} Correct that, and repeat.", failure);
        }
    }

    [GeneratedRegex(
        @"^(?<repository>\w[\w.-]*/[\w.-]+)@(?<revision>[\w./+-]+)\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Suite();
}
