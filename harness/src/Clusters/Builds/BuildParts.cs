using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters.Builds;

/// <summary>Finds the other files that hold a program's code: those that a wrapper names, and a .NET library.</summary>
internal static partial class BuildParts
{
    public const int MaxScriptBytes = 1 << 20;

    private const int MaxParts = 100;

    public static IEnumerable<string> List(string program)
    {
        List<string> found = [program];
        for (var at = 0; at < found.Count && found.Count <= MaxParts; at++)
            found.AddRange([.. ListNamedBy(found[at]).Except(found, StringComparer.Ordinal)]);
        return found.Skip(1);
    }

    /// <summary>Checks whether a script starts a program that its words do not name, as through a variable.</summary>
    public static bool HidesProgram(string program) => HidesProgram(program, []);

    /// <summary>Only the last line that hands over counts, since the others may name mere helpers.</summary>
    private static bool HidesProgram(string program, HashSet<string> visited)
    {
        if (!visited.Add(program))
            return true;
        var lines = ReadScript(Resolve(program))?.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n')
            .Where(line => !line.TrimStart().StartsWith('#')).ToList();
        if (lines?.FindLast(HandOver().IsMatch) is not { } start)
            return false;
        var names = Variable().Matches(start).Select(name => $"{name.Groups["name"].Value}=").ToList();
        var settings = lines.Where(line => names.Exists(name => line.Contains(name, StringComparison.Ordinal)));
        return ListNamedBy(program, string.Join('\n', settings.Append(start))).All(one => HidesProgram(one, visited));
    }

    private static string Resolve(string program) =>
        File.ResolveLinkTarget(program, returnFinalTarget: true)?.FullName ?? program;

    /// <param name="part">The lines of the script to search; null for all.</param>
    private static IEnumerable<string> ListNamedBy(string program, string? part = null)
    {
        var target = Resolve(program);
        if ((part ?? ReadScript(target)) is not { } script)
            return BuildFile.CanRead($"{target}.dll") ? [$"{target}.dll"] : [];

        // The system's own tools are no part of a build, and differ between machines that share stored results.
        string[] folders =
        [
            Path.GetDirectoryName(program)!,
            Path.GetDirectoryName(target)!,
            .. (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Where(Path.IsPathRooted),
        ];
        var expanded = Variable().Replace(script, name => name.Groups["name"].Value is var variable && variable == "0"
            ? program
            : Environment.GetEnvironmentVariable(variable) ?? "");
        return
            from word in Word().Matches(expanded).Select(match => match.Value).Distinct(StringComparer.Ordinal)
            from path in folders.Select(folder => Path.Join(folder, word)).Prepend(word).Where(Path.IsPathRooted)
                .Select(Path.GetFullPath).Where(IsProgram).Take(1)
            where Path.GetDirectoryName(path) is not ("/bin" or "/sbin" or "/usr/bin" or "/usr/sbin")
                || word.Contains("elastickv", StringComparison.Ordinal)
            select path;
    }

    private static string? ReadScript(string path) =>
        new FileInfo(path).Length <= MaxScriptBytes && File.ReadAllText(path) is ['#', '!', ..] text ? text : null;

    private static bool IsProgram(string path) =>
        BuildFile.CanRead(path) && File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute);

    [GeneratedRegex(@"\$(?<name>\w+)|\$\{(?<name>\w+)\}", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Variable();

    /// <summary>Matches a line that replaces the process, or passes on the script's arguments.</summary>
    [GeneratedRegex(
        @"\bexec +[^ <>0-9]|\bexec[lv]|\$\{?[@*]|sys\.argv\[1:\]", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex HandOver();

    /// <summary>Matches the text between quotes, which may have spaces, or else one word.</summary>
    [GeneratedRegex("""(?<=["'])/[^"'\n\0]*/[\w.+@-]+(?=["'])|[\w./+@-]+""", RegexOptions.None, 60_000)]
    private static partial Regex Word();
}
