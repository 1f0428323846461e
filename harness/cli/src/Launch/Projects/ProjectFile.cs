using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary><c>jepsen.json</c>: the options that a team commits instead of typing them.</summary>
internal sealed record ProjectFile(string FullName, ImmutableArray<ProjectEntry> Entries)
{
    public const string Name = "jepsen.json";
    public const string None = "none";

    public string Folder => Path.GetDirectoryName(FullName)!;

    /// <summary>The folder of all runs.</summary>
    public string Store => Entries.FirstOrDefault(entry => entry.Key.Name == "store")?.Values[0]
        ?? Path.Combine(Folder, StoreLocation.Choose(Folder));

    /// <summary>
    /// Searches upward for the project file. Stops before a shared folder such as <c>/tmp</c>, where anyone could plant
    /// a file that names a program to run.
    /// </summary>
    public static string? Find(string start) =>
        FindAbove(start, Name, File.Exists) is { } folder ? Path.Combine(folder, Name) : null;

    /// <summary>Returns the root of the git repository that holds a folder; null if there is none.</summary>
    public static string? FindRepository(string start) => FindAbove(start, ".git", Path.Exists);

    /// <exception cref="BadInputException">It cannot be read.</exception>
    /// <exception cref="MalformedInputException">A key or a value is wrong; the message has its line.</exception>
    public static ProjectFile Read(string path)
    {
        var text = ReadText(path);
        var file = new ProjectFile(Path.GetFullPath(path), []);
        if (ConfigFile.Parse(text, path) is not JsonObject fields)
            throw new MalformedInputException(path, 1, """write an object, such as {"node-binary": "elastickv"}.""");
        var entries = new List<ProjectEntry>();
        foreach (var (name, line) in ListKeys(text).Where(one => one.Name != "$schema" && fields.ContainsKey(one.Name)))
        {
            var key = ProjectKey.All.FirstOrDefault(known => known.Name == name)
                ?? throw new MalformedInputException(path, line, $"unknown key \"{name}\": {Suggest(name)}");
            try
            {
                if (fields[name] is { } value)
                    entries.Add(new ProjectEntry(key, line, file.ReadValues(key, value)));
            }
            catch (JsonException exception)
            {
                throw new MalformedInputException(path, line, exception.Message, exception);
            }
        }

        return entries.FindAll(entry => entry.Key.Name is "node-binary" or "image") is [_, var second]
            ? throw new MalformedInputException(path, second.Line, "keep only one of \"node-binary\" and \"image\".")
            : file with { Entries = file.AddFixedBugs(entries) };
    }

    private static string? FindAbove(string start, string name, Predicate<string> exists)
    {
        var folder = new DirectoryInfo(Path.TrimEndingDirectorySeparator(Path.GetFullPath(start)));
        while (!exists(Path.Combine(folder.FullName, name)))
        {
            folder = folder.Parent;
            if (folder is null || (!OperatingSystem.IsWindows() && folder.UnixFileMode.HasFlag(UnixFileMode.StickyBit)))
                return null;
        }

        return folder.FullName;
    }

    private static string ReadText(string path)
    {
        try
        {
            return ConfigFile.ReadText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException(
                $"cannot read the project file: {failure.Message} Name another with --project, or {None}.", failure);
        }
    }

    private static List<(string Name, int Line)> ListKeys(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n'));
        var reader = new Utf8JsonReader(
            bytes, new JsonReaderOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true });
        var (keys, line, counted) = (new List<(string, int)>(), 1, 0);
        while (reader.Read())
        {
            if (reader is not { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 })
                continue;
            line += bytes.AsSpan(counted..(int)reader.TokenStartIndex).Count((byte)'\n');
            counted = (int)reader.TokenStartIndex;
            keys.Add((reader.GetString()!, line));
        }

        return keys;
    }

    private static string Suggest(string name)
    {
        var names = ProjectKey.All.Select(key => key.Name).ToList();
        var longer = names.Find(known => name.Length > 3 && known.Contains(name, StringComparison.OrdinalIgnoreCase));
        return NameHint.Suggest(name, names, maxEdits: 4)
            ?? (longer is null ? $"use one of {string.Join(", ", names)}." : $"did you mean {longer}?");
    }

    /// <summary>Adds the ids of the <see cref="FixedBugFolder"/> to the key <c>drop-known</c>.</summary>
    private ImmutableArray<ProjectEntry> AddFixedBugs(List<ProjectEntry> entries)
    {
        if (new FixedBugFolder(Folder).ListIds() is not [_, ..] ids)
            return [.. entries];
        var key = ProjectKey.All.Single(one => one.Name == ProjectKey.DropKnown);
        var own = entries.Find(entry => entry.Key == key) ?? new(key, Line: 1, []);
        return [.. entries.Where(entry => entry != own), own with { Values = [.. own.Values, .. ids] }];
    }

    private ImmutableArray<string> ReadValues(ProjectKey key, JsonNode value)
    {
        var fitted = ConfigShape.Fit(value, key.Type, key.Name);
        ImmutableArray<string> texts = fitted is JsonArray list ? [.. list.Select(item => $"{item}")] : [$"{fitted}"];
        if (texts.Any(text => string.IsNullOrWhiteSpace(text) || text.Contains('\0', StringComparison.Ordinal)))
            throw new JsonException($"\"{key.Name}\" has an empty or unusable value: correct or remove it.");

        // The lists that init names count as empty until they are needed. Any other missing file is a mistake.
        if (texts.FirstOrDefault(text => ProjectTemplates.IsOwnList(key, text)) is { } own && !Path.Exists(Locate(own)))
            texts = texts.Remove(own, StringComparer.Ordinal);
        return key switch
        {
            { Name: "known-issues" } =>
                [.. texts.DefaultIfEmpty(None)
                    .Select(text => text is KnownIssueFile.Shipped or None ? text : Locate(text))],
            { Value: ProjectValue.Path or ProjectValue.Paths } => [.. texts.Select(Locate)],
            _ => texts,
        };
    }

    private string Locate(string path) => path is ['~', '/', .. var rest]
        ? Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), rest)
        : Path.GetFullPath(path, Folder);
}
