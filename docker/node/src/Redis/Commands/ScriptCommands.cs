using Elastickv.Node.Redis.Data;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Scripts;

namespace Elastickv.Node.Redis.Commands;

/// <summary>
/// Implements EVAL. Every replica runs the script at apply time, and discards its writes if it fails. The leader
/// converts EVALSHA to EVAL (see <see cref="ScriptCache"/>).
/// </summary>
internal static class ScriptCommands
{
    /// <summary>The index of the first key, after the command, script and key count.</summary>
    private const int FirstKey = 3;

    public static CommandSpec[] All { get; } = [new("eval", -FirstKey, Eval), new("evalsha", -FirstKey, NoScript)];

    private static void Eval(WriteView view, Arguments arguments, RespWriter reply)
    {
        long keys = arguments.Integer(2);
        if (keys < 0)
            throw new CommandException("ERR Number of keys can't be negative");
        if (keys > arguments.Count - FirstKey)
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        byte[][] words = [.. Enumerable.Range(FirstKey, arguments.Count - FirstKey).Select(word => arguments[word].ToArray())];
        var writes = new BufferedWrites(view.Store);
        using var script = new Script(command => Call(new WriteView(writes, view.Now), command));
        try
        {
            script.Run(arguments[1], words[..(int)keys], words[(int)keys..], reply);
        }
        catch (ScriptException e)
        {
            throw new CommandException(e.Message);
        }

        writes.Flush();
    }

    private static void NoScript(WriteView view, Arguments arguments, RespWriter reply) => throw new CommandException(ScriptCache.Unknown);

    private static byte[] Call(WriteView view, Arguments command)
    {
        using var reply = new RespWriter(RespLimits.Default.MaxReplyBytes);
        try
        {
            if (System.Text.Ascii.EqualsIgnoreCase(command[0], "eval"u8))
                throw new CommandException("ERR This Redis command is not allowed from script");
            CommandExecutor.Run(view, command, reply);
        }
        catch (CommandException e)
        {
            reply.Clear();
            reply.Error(e.Message);
        }
        catch (ReplyTooLargeException e)
        {
            reply.Clear();
            reply.Error("ERR " + e.Message);
        }

        return reply.Written.ToArray();
    }
}
