using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>init</c>: writes the project file and a workflow into a checkout without overwriting any.</summary>
internal sealed partial class InitCommand
{
    private const string Summary = $"Write {ProjectFile.Name} in the repository's root, so that other commands need "
        + "no options. Existing files are left as they are.";

    private const string DefaultBinary = "elastickv";

    private readonly Argument<string?> _folder = new("folder")
    {
        Description = "The root of elastickv's checkout. [default: that of this folder]",
        Arity = ArgumentArity.ZeroOrOne,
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
        var (folder, output) = (FindRoot(parsed), parsed.InvocationConfiguration.Output);
        var (binary, image) = (parsed.GetValue(_binary), parsed.GetValue(_image));
        if (binary is "" || image is "" || (binary is not null && image is not null))
            throw new BadInputException("name one build: give either --node-binary or --image a value.");

        binary = binary is null ? DefaultBinary : MakePortable(binary, folder);
        var node = $"\"{(image is null ? "node-binary" : "image")}\": {JsonSerializer.Serialize(image ?? binary)}";
        var isNew = !Path.Exists(Path.Combine(folder, ProjectFile.Name));
        List<(string Path, string Text)> files = [(ProjectFile.Name, ProjectTemplates.FormatProject(node))];
        var jobs = ReadJobs(parsed);
        if (parsed.GetValue(_workflow) is { } suite)
            files.Add((WorkflowTemplate.Path, FormatWorkflow(suite, jobs)));
        var (hasWritten, isElsewhere) = (false, parsed.GetValue(_folder) is null && folder is not ".");
        if (isElsewhere)
            output.WriteLine(ErrorLine.Of($"In {Path.GetFullPath(folder)}:"));
        foreach (var (name, text) in files)
        {
            var isWritten = TryCreate(Path.Combine(folder, name), text);
            hasWritten |= isWritten;
            output.WriteLine(isWritten ? $"wrote {name}" : $"kept  {name}: it exists");
            foreach (var line in name == WorkflowTemplate.Path ? DescribeWorkflow(parsed, folder, jobs, isWritten) : [])
                output.WriteLine($"      {line}");
        }

        var build = isNew && image is null && !File.Exists(Path.Combine(folder, binary))
            ? $"go build -o {ShellWords.Quote(binary)} . && "
            : "";
        build = isElsewhere ? $"cd {ShellWords.Quote(folder)} && {build}" : build;
        output.WriteLine(hasWritten
            ? $"Commit {(files.Count > 1 ? "these files" : "it")}. Next: {build}{Executable.Name} rollout"
            : "Nothing was changed.");
        return ExitCode.Valid;
    }

    /// <summary>
    /// Returns the typed folder, or else the nearest root of a project or a repository. Refuses a second project below
    /// another, and a workflow where GitHub would not read it.
    /// </summary>
    private string FindRoot(ParseResult parsed)
    {
        var typed = parsed.GetValue(_folder);
        if (!Directory.Exists(typed ?? "."))
            throw new BadInputException($"{typed} is not a folder: name the root of elastickv's checkout.");
        var repository = ProjectFile.FindRepository(typed ?? ".");
        var project = Path.GetDirectoryName(ProjectFile.Find(typed ?? "."));

        // A project above the repository is another one's.
        project = project?.Length >= (repository?.Length ?? 0) ? project : null;
        var folder = typed ?? Path.GetRelativePath(".", project ?? repository ?? ".");
        if (project is not null && Path.GetRelativePath(project, folder) is not ".")
            throw new BadInputException($"{folder} belongs to the project in {project}: name that folder.");
        var isRoot = repository is null || Path.GetRelativePath(repository, folder) is ".";
        return isRoot || parsed.GetValue(_workflow) is null
            ? folder
            : throw new BadInputException($"GitHub reads workflows only in the repository's root: name {repository}.");
    }

    /// <summary>Lists the check to require, what the jobs cost, and the command that chooses other jobs.</summary>
    private string[] DescribeWorkflow(ParseResult parsed, string folder, ImmutableArray<string> jobs, bool isWritten)
    {
        var (path, init) = folder is "."
            ? (WorkflowTemplate.Path, "init")
            : (Path.Combine(folder, WorkflowTemplate.Path), $"init {ShellWords.Quote(folder)}");
        var replace =
            $"  rm {ShellWords.Quote(path)} && {Executable.Name} {init} --workflow {parsed.GetValue(_workflow)} --jobs";
        if (!isWritten)
            return ["To change its jobs, replace it and any edits in it:", $"{replace} {string.Join(',', jobs)}"];

        var costs = WorkflowTemplate.ListCosts(jobs).Concat(WorkflowTemplate.HasCheck(jobs)
            ? [$"To block merges, require the status check \"{WorkflowTemplate.Check}\" in the branch's rules."]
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
