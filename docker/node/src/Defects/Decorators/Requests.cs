using System.Text;
using Elastickv.Node.Replicated;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>Lets a defect look at a replicated request, and execute another in its place.</summary>
internal static class Requests
{
    /// <summary>The words of a request that is this one command; otherwise null.</summary>
    public static IList<ByteString>? WordsOf(this Request request, string command) =>
        request is { Multi: false, Commands: [{ Args: [var name, ..] words }] }
            && Ascii.EqualsIgnoreCase(name.Span, command)
            ? words
            : null;

    /// <summary>Whether any command of a request is one of these.</summary>
    public static bool Calls(this Request request, params string[] commands) => request.Commands.Any(command =>
        command.Args is [var name, ..] && Array.Exists(commands, one => Ascii.EqualsIgnoreCase(name.Span, one)));

    /// <summary>Another command at the same time.</summary>
    public static Request With(this Request request, string command, params IEnumerable<ByteString> arguments) => new()
    {
        Timestamp = request.Timestamp,
        Commands = { new Command { Args = { ByteString.CopyFromUtf8(command), arguments } } },
    };
}
