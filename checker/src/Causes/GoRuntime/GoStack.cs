using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.GoRuntime;

/// <summary>
/// Collects a stack from its lines: a call, then its source position. Other lines are skipped, because other
/// goroutines may log in between.
/// </summary>
internal sealed partial class GoStack(string title)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 10_000;
    private const int MaxFrames = 32;
    private const int MaxLineLength = 1000;

    private string? _function;

    public string Title => title;

    /// <summary>The frames, innermost first, excluding those of the Go runtime.</summary>
    public List<GoFrame> Frames { get; } = [];

    /// <summary>The innermost frame in the node's own code, or else in any; null if the stack is empty.</summary>
    public GoFrame? Site => Frames.Find(frame => frame.IsOwn) ?? Frames.FirstOrDefault();

    /// <summary>The function of <see cref="Site"/>, without type arguments and the numbers of closures.</summary>
    public string? SiteName => Site is { } site ? GeneratedParts().Replace(site.Name, "") : null;

    public void Read(string line)
    {
        if (Frames.Count == MaxFrames || line.Length > MaxLineLength)
            return;
        if (Call().Match(line) is { Success: true } call)
        {
            _function = call.Groups["function"].Value;
        }
        else if (_function is not null && Position().Match(line) is { Success: true } position)
        {
            if (new GoFrame(_function, position.Groups["source"].Value) is { IsRuntime: false } frame)
                Frames.Add(frame);
            _function = null;
        }
    }

    [GeneratedRegex(@"^ *(?<function>[^\s\[]+(\[.*\]\S*)?)\([^()]*\)$", Options, Timeout)]
    private static partial Regex Call();

    [GeneratedRegex(@"^\s+(.*/)?(?<source>[^/\s]+:\d+)( |$)", Options, Timeout)]
    private static partial Regex Position();

    [GeneratedRegex(@"\[.*\]|(\.(func|gowrap|deferwrap)?\d+|-fm|-range\d+)+$", Options, Timeout)]
    private static partial Regex GeneratedParts();
}
