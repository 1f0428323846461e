using System.Text;
using Elastickv.Node.Replicated;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>Lets a defect look at a replicated request, and execute another in its place.</summary>
internal static class Requests
{
    /// <summary>Returns the command name and arguments if the request is just this command; otherwise null.</summary>
    public static IList<ByteString>? WordsOf(this Request request, string command) =>
        request is { Multi: false, Commands: [{ Args: [var name, ..] words }] }
            && Ascii.EqualsIgnoreCase(name.Span, command)
            ? words
            : null;

    public static bool Calls(this Request request, params string[] commands) => request.Commands.Any(command =>
        command.Args is [var name, ..] && Array.Exists(commands, one => Ascii.EqualsIgnoreCase(name.Span, one)));

    /// <summary>Creates a request for another command with the same timestamp.</summary>
    public static Request With(this Request request, string command, params IEnumerable<ByteString> arguments) => new()
    {
        Timestamp = request.Timestamp,
        Commands = { new Command { Args = { ByteString.CopyFromUtf8(command), arguments } } },
    };
}
