using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Causes.NodeErrors;

/// <summary>A fatal error or panic parsed from a node's output.</summary>
/// <param name="Text">The line with the reason: the message of a panic, or the whole error.</param>
/// <param name="Signature">The words that identify the bug.</param>
internal sealed record NodeError(string Text, string Signature)
{
    private const int MaxText = 1000;

    /// <summary>Whether the runtime ended the process, as for a panic.</summary>
    public bool IsCrash { get; init; }

    /// <summary>Whether it is a panic that the node caught, logged and survived.</summary>
    public bool IsRecovered { get; init; }

    public string ShortText => Text.Length <= MaxText ? Text : Text[..MaxText] + "…";

    /// <summary>The first frames in the node's own code, each as <c>function (file:line)</c>.</summary>
    public ImmutableArray<string> Frames { get; init; } = [];

    /// <summary>
    /// The names of the request handlers in a crash's stack, which tell what command was being served.
    /// </summary>
    public ImmutableArray<string> Handlers { get; init; } = [];

    /// <summary>The number of the report's first line in the output that it was read from, from 0.</summary>
    public int Line { get; init; }

    /// <summary>The last line of the report, which for a crash is the end of its stack.</summary>
    public string LastLine { get; init; } = Text;

    /// <summary>Whether it is a report of Go's race detector, after which a process goes on by default.</summary>
    public bool IsRace => Text.EndsWith("WARNING: DATA RACE", StringComparison.Ordinal);

    public static NodeError Of(string line) => new(line, ErrorSignature.Of(line));
}
