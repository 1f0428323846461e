namespace Elastickv.Jepsen.Checker.Causes.GoRuntime;

/// <param name="Function">With its import path, and without arguments.</param>
/// <param name="Source">The file's name and the line.</param>
internal sealed record GoFrame(string Function, string Source)
{
    private const string Module = "elastickv/";

    /// <summary>Whether it is in the node's own code.</summary>
    public bool IsOwn =>
        Function.StartsWith("main.", StringComparison.Ordinal) || Function.Contains(Module, StringComparison.Ordinal);

    /// <summary>
    /// Whether the frame belongs to the Go runtime. Such frames do not identify the caller and differ between Go
    /// versions.
    /// </summary>
    public bool IsRuntime => Function.StartsWith("runtime.", StringComparison.Ordinal)
        || Function.StartsWith("internal/", StringComparison.Ordinal)
        || Function.Contains(".runtime_", StringComparison.Ordinal);

    /// <summary>The function without the node's module path.</summary>
    public string Name => Function.Split(Module, 2)[^1];

    public override string ToString() => $"{Name} ({Source})";
}
