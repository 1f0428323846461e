using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Builds;

/// <summary>
/// The builds that one command tests, each as it was when it was first named. A file may be rebuilt, or a tag moved,
/// while the command runs. Outside a command, names are taken as they are.
/// </summary>
internal sealed class NamedBuilds : IDisposable
{
    private static readonly AsyncLocal<NamedBuilds?> Current = new();

    private readonly ConcurrentDictionary<string, Lazy<BuildFile>> _files = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Engine, string Name), EngineImage> _images = new();
    private readonly Action _abort;

    /// <param name="abort">Ends all work of the command, when a build has changed and cannot be restored.</param>
    public NamedBuilds(Action abort)
    {
        _abort = abort;
        Current.Value = this;
    }

    /// <summary>Why the command was aborted, with the remedy; null if it was not.</summary>
    public string? Loss { get; private set; }

    /// <summary>Remembers a program, unless it is already known. Returns null if it cannot be read.</summary>
    public static BuildFile? Pin(string path)
    {
        if (Current.Value is not { } builds || path.Length == 0 || !OperatingSystem.IsLinux())
            return null;
        path = Path.GetFullPath(path);
        return builds._files.ContainsKey(path) || BuildFile.CanRead(path)
            ? builds._files.GetOrAdd(path, full => new(() => new BuildFile(full))).Value
            : null;
    }

    /// <summary>Returns the path at which the program is what it was when it was named.</summary>
    /// <exception cref="OperationCanceledException">There is none, so the command was aborted.</exception>
    public static string Locate(string path)
    {
        try
        {
            return Pin(path)?.Locate() ?? path;
        }
        catch (IOException lost)
        {
            var builds = Current.Value!;
            builds.Loss ??= $"The build {path} changed during this command, which therefore has no result: "
                + $"{lost.Message}. Run it again, on a copy if the build is still being changed.";
            builds._abort();
            throw new OperationCanceledException(builds.Loss, lost);
        }
    }

    public static IEnumerable<string> ListWarnings() =>
        from file in Current.Value?._files ?? []
        where file.Value.Value.HidesProgram
        orderby file.Key
        select $"{file.Key} names no program, so no result of it is reused or resumed: write the program's path in it.";

    /// <summary>Returns the image that a name meant when it was first looked up on this Engine.</summary>
    public static EngineImage PinImage(string engine, string name, EngineImage found) =>
        Current.Value?._images.GetOrAdd((engine, name), found) ?? found;

    public void Dispose()
    {
        Current.Value = null;
        foreach (var file in _files.Values.Where(one => one.IsValueCreated))
            file.Value.Dispose();
    }
}
