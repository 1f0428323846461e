namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>Which folder of a <c>src</c> folder uses which other, and the file that shows it. A folder and what stands in it count as one floor.</summary>
internal sealed class FolderGraph
{
    private readonly SortedDictionary<string, SortedDictionary<string, string>> _uses = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HashSet<string>> _typesOfNamespace = new(StringComparer.Ordinal);

    /// <param name="files">All files of a project.</param>
    /// <param name="level">How deep folders are told apart: 1 for those beside the project.</param>
    public FolderGraph(IReadOnlyCollection<SourceFile> files, int level)
    {
        var folders = files.GroupBy(file => file.Namespace, StringComparer.Ordinal).ToDictionary(group => group.Key, group => group.First().Folder(level), StringComparer.Ordinal);
        foreach (var group in files.GroupBy(file => file.Namespace, StringComparer.Ordinal))
            _typesOfNamespace[group.Key] = [.. group.SelectMany(file => file.Types)];
        foreach (var file in files)
        {
            foreach (var used in Used(file).Where(name => name.Length > 0 && folders.ContainsKey(name)))
                Add(file, file.Folder(level), folders[used], used);
        }
    }

    /// <summary>A line for each step of the shortest circle, each with a file that takes it; empty if there is none.</summary>
    public IReadOnlyList<string> Circle() => _uses.Keys.Select(ShortestFrom).Where(circle => circle.Count > 0).MinBy(circle => circle.Count) ?? [];

    /// <summary>The shortest way from a folder back to itself.</summary>
    private List<string> ShortestFrom(string start)
    {
        var cameFrom = new Dictionary<string, string>(StringComparer.Ordinal);
        var next = new Queue<string>([start]);
        while (next.TryDequeue(out var folder))
        {
            foreach (var used in _uses.GetValueOrDefault(folder)?.Keys ?? Enumerable.Empty<string>())
            {
                if (cameFrom.TryAdd(used, folder))
                    next.Enqueue(used);
            }
        }

        var steps = new List<string>();
        for (var at = start; cameFrom.TryGetValue(at, out var from) && (at != start || steps.Count == 0); at = from)
            steps.Insert(0, _uses[from][at]);
        return steps;
    }

    private void Add(SourceFile file, string from, string to, string used)
    {
        if (from == to || IsWithin(from, to) || IsWithin(to, from))
            return;
        if (!_uses.TryGetValue(from, out var uses))
            _uses[from] = uses = new SortedDictionary<string, string>(StringComparer.Ordinal);
        uses.TryAdd(to, $"{file.Path} uses {used}");
    }

    private static bool IsWithin(string folder, string other) => folder.StartsWith(other + "/", StringComparison.Ordinal);

    private IEnumerable<string> Used(SourceFile file)
    {
        // 'using static' and aliases name a type: its namespace counts.
        foreach (var used in file.Usings)
            yield return _typesOfNamespace.ContainsKey(used) ? used : Parent(used);
        foreach (var name in file.Names)
        {
            for (var scope = file.Namespace; scope.Length > 0; scope = Parent(scope))
            {
                if (NamespaceIn(scope, name) is { } found)
                    yield return found;
            }
        }
    }

    /// <summary>The namespace that a name leads to from a scope, if it ends at one of its types.</summary>
    private string? NamespaceIn(string scope, string name)
    {
        var parts = name.Split('.');
        for (var length = parts.Length - 1; length > 0; length--)
        {
            var candidate = $"{scope}.{string.Join('.', parts[..length])}";
            if (_typesOfNamespace.TryGetValue(candidate, out var types) && types.Contains(parts[length]))
                return candidate;
        }

        return null;
    }

    private static string Parent(string name) => name.LastIndexOf('.') is > 0 and var dot ? name[..dot] : "";
}
