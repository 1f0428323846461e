using System.Collections.Immutable;
using System.CommandLine;
using System.Text.Json;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>init</c>: writes the project file and workflows into a checkout without overwriting any.</summary>
internal sealed class InitCommand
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
        Description = "Also sets up GitHub Actions, with the suite from this repository and revision.",
        HelpName = "OWNER/REPOSITORY@REF",
    };

    private readonly Option<string?> _jobs = new("--jobs")
    {
        Description = $"The workflows to write, from {string.Join(", ", WorkflowTemplate.Names)}. Each has a file of "
            + $"its own, so others can follow later. [default: {WorkflowTemplate.Nightly}]",
        HelpName = "names",
    };

    private readonly Option<string?> _pin = new("--pin")
    {
        Description = "The release's tarball for linux-x64. The workflows download it, and accept only its checksum.",
        HelpName = "file",
    };

    public static Command Create()
    {
        var init = new InitCommand();
        var command = new Command("init", Summary)
        {
            init._folder, init._binary, init._image, init._workflow, init._jobs, init._pin,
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
        var habits = BuildHabits.Read(folder);
        List<(string Path, string Text)> files = [(ProjectFile.Name, ProjectTemplates.FormatProject(node, habits))];
        var (jobs, template) = (ReadJobs(parsed), ReadTemplate(parsed));
        if (template is not null)
            files.AddRange(jobs.Select(job => (WorkflowTemplate.PathOf(job), template.Format(job))));
        var (hasWritten, isElsewhere) = (false, parsed.GetValue(_folder) is null && folder is not ".");
        if (isElsewhere)
            output.WriteLine(ErrorLine.Of($"In {Path.GetFullPath(folder)}:"));
        foreach (var (name, text) in files)
        {
            var isWritten = TryCreate(Path.Combine(folder, name), text);
            hasWritten |= isWritten;
            output.WriteLine(isWritten ? $"wrote {name}" : $"kept  {name}: it exists");
        }

        foreach (var line in template is null ? [] : ListSteps(parsed, folder, template))
            output.WriteLine(line);
        var build = isNew && image is null && !File.Exists(Path.Combine(folder, binary))
            ? $"{habits.Command} -o {ShellWords.Quote(binary)} . && "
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

    /// <summary>Lists the three steps of adoption, each with its command unless the checkout has its file.</summary>
    private string[] ListSteps(ParseResult parsed, string folder, WorkflowTemplate template)
    {
        var pin = parsed.GetValue(_pin);
        string[] words =
        [
            Executable.Name, "init", .. folder is "." ? [] : (string[])[folder],
            "--workflow", parsed.GetValue(_workflow)!, .. pin is null ? [] : (string[])["--pin", pin], "--jobs",
        ];
        return
        [
            "",
            "Three steps, each useful alone:",
            "1. Audit your own encrypted job, in seconds. Add these steps, in a matrix only to the encrypted leg:",
            .. template.AuditSteps.Split('\n').Select(line => $"      {line}"),
            "2. Test every night, for about 30 minutes. It blocks no merge.",
            Offer(WorkflowTemplate.Nightly),
            $"3. Test the pull requests that change \"pull-request-paths\" of {ProjectFile.Name}.",
            Offer(WorkflowTemplate.PullRequest),
            $"      The status check \"{WorkflowTemplate.Check}\" reports for every change, so you can require it.",
            pin is null ? "The suite's download is not pinned by a checksum: --pin TARBALL does that.\n" : "",
        ];

        string Offer(string job) => File.Exists(Path.Combine(folder, WorkflowTemplate.PathOf(job)))
            ? $"      It is in {WorkflowTemplate.PathOf(job)}."
            : $"      {ErrorLine.Of(string.Join(' ', words.Append(job).Select(ShellWords.Quote)))}";
    }

    private static string MakePortable(string binary, string folder) =>
        Path.GetRelativePath(folder, binary) is var relative && relative is ['.', '.', ..] && Path.IsPathRooted(binary)
            ? binary
            : relative;

    private ImmutableArray<string> ReadJobs(ParseResult parsed)
    {
        var names = (parsed.GetValue(_jobs) ?? WorkflowTemplate.Nightly)
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return names.Length > 0 && NameChoice.Read("job", [.. names], WorkflowTemplate.Names) is [_, ..] jobs
            ? jobs
            : throw new BadInputException("--jobs selects no job: name one, such as nightly.");
    }

    private WorkflowTemplate? ReadTemplate(ParseResult parsed)
    {
        if (parsed.GetValue(_workflow) is { } suite)
            return new WorkflowTemplate(SuiteSource.Read(suite, parsed.GetValue(_pin)));
        return new[] { _jobs, _pin }.FirstOrDefault(option => parsed.GetValue(option) is not null) is { } given
            ? throw new BadInputException($"{given.Name} needs a workflow: add --workflow OWNER/REPOSITORY@REF.")
            : null;
    }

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
}
