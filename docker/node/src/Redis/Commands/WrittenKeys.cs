using System.Text;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Commands;

internal static class WrittenKeys
{
    private const int FirstKeyOfScript = 3;

    /// <summary>
    /// Returns the keys that a command may write, as Latin-1 strings; none for reads or unknown commands.
    /// </summary>
    public static IEnumerable<string> Of(Arguments command, InnerCommands inner)
    {
        if (inner.Find(command[0]) is { } request)
            return request.WrittenKeys?.Invoke(command) ?? [];

        if (CommandTable.Find(command[0]) is not { Write: not null } spec)
            return [];

        (int first, int count) = spec switch
        {
            { IsScript: true } => (FirstKeyOfScript, CountScriptKeys(command)),
            { HasManyKeys: true } => (1, command.Count - 1),
            { Waits: true } => (1, command.Count - 2),
            { Name: "rename" or "rpoplpush" } => (1, 2),
            { Name: "flushdb" or "flushall" } => (1, 0),
            _ => (1, 1),
        };
        return Enumerable.Range(first, count).Select(index => Encoding.Latin1.GetString(command[index]));
    }

    private static int CountScriptKeys(Arguments command) =>
        RespInteger.TryParse(command[2], out long keys)
            ? (int)Math.Clamp(keys, 0, command.Count - FirstKeyOfScript)
            : 0;
}
