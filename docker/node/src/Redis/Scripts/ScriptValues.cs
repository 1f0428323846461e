using System.Buffers.Text;
using System.Text;
using Elastickv.Node.Redis.Protocol;
using KeraLua;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>Converts between RESP2 and Lua values.</summary>
internal static class ScriptValues
{
    /// <summary>The nesting limit for returned tables, which may be cyclic.</summary>
    private const int MostLevels = 16;

    /// <summary>Reads a command from the Lua stack; null if empty, or an argument is not a string or number.</summary>
    public static Arguments? ReadWords(Lua lua)
    {
        var words = new ReadOnlyMemory<byte>[lua.GetTop()];
        for (int i = 0; i < words.Length; i++)
        {
            if (ReadWord(lua, i + 1) is not { } word)
                return null;
            words[i] = word;
        }

        return words.Length == 0 ? null : new Arguments(words, words.Length);
    }

    /// <summary>Pushes a success flag and the decoded RESP2 reply onto the Lua stack.</summary>
    public static void PushReply(Lua lua, ReadOnlySpan<byte> reply)
    {
        bool isError = reply[0] == '-';
        lua.PushBoolean(!isError);
        if (isError)
            lua.PushBuffer(reply[1..^2].ToArray());
        else
            PushValue(lua, reply);
    }

    /// <summary>Writes the value on top of the stack as a reply.</summary>
    public static void Write(Lua lua, RespWriter reply, int level = 0)
    {
        switch (lua.Type(-1))
        {
            case LuaType.String:
                reply.Bulk(lua.ToBuffer(-1, callMetamethod: false));
                break;
            case LuaType.Number:
                reply.Integer(ScriptNumbers.Truncate(lua.ToNumber(-1)));
                break;
            case LuaType.Boolean when lua.ToBoolean(-1):
                reply.Integer(1);
                break;
            case LuaType.Table when level < MostLevels:
                WriteTable(lua, reply, level);
                break;
            default:
                reply.NullBulk();
                break;
        }
    }

    private static byte[]? ReadWord(Lua lua, int index) => lua.Type(index) switch
    {
        LuaType.String => lua.ToBuffer(index, callMetamethod: false),
        LuaType.Number => Encoding.ASCII.GetBytes(ScriptNumbers.Format(lua.ToNumber(index))),
        _ => null,
    };

    private static void WriteTable(Lua lua, RespWriter reply, int level)
    {
        if (Field(lua, "err") is { } error)
            reply.Error(Encoding.UTF8.GetString(error));
        else if (Field(lua, "ok") is { } status)
            reply.SimpleString(status);
        else
            WriteItems(lua, reply, level);
    }

    private static byte[]? Field(Lua lua, string name)
    {
        lua.PushString(name);
        byte[]? text = lua.RawGet(-2) == LuaType.String ? lua.ToBuffer(-1, callMetamethod: false) : null;
        lua.Pop(1);
        return text;
    }

    /// <summary>Writes a Lua table as an array, up to its first nil.</summary>
    private static void WriteItems(Lua lua, RespWriter reply, int level)
    {
        int count = 0;
        while (lua.RawGetInteger(-1, count + 1) != LuaType.Nil)
        {
            lua.Pop(1);
            count++;
        }

        lua.Pop(1);
        reply.Array(count);
        for (int i = 1; i <= count; i++)
        {
            lua.RawGetInteger(-1, i);
            Write(lua, reply, level + 1);
            lua.Pop(1);
        }
    }

    /// <returns>The length of the value in the reply.</returns>
    private static int PushValue(Lua lua, ReadOnlySpan<byte> reply)
    {
        int end = reply.IndexOf("\r\n"u8);
        ReadOnlySpan<byte> line = reply[1..end];
        switch (reply[0])
        {
            case (byte)':':
                lua.PushNumber(Number(line));
                return end + 2;
            case (byte)'$' or (byte)'*' when line[0] == '-':
                lua.PushBoolean(false);
                return end + 2;
            case (byte)'$':
                int length = (int)Number(line);
                lua.PushBuffer(reply.Slice(end + 2, length).ToArray());
                return end + 2 + length + 2;
            case (byte)'*':
                return PushItems(lua, reply, end + 2, (int)Number(line));
            default:
                lua.CreateTable(0, 1);
                lua.PushBuffer(line.ToArray());
                lua.SetField(-2, reply[0] == '+' ? "ok" : "err");
                return end + 2;
        }
    }

    private static int PushItems(Lua lua, ReadOnlySpan<byte> reply, int offset, int count)
    {
        lua.CheckStack(3);
        lua.CreateTable(count, 0);
        for (int i = 1; i <= count; i++)
        {
            offset += PushValue(lua, reply[offset..]);
            lua.RawSetInteger(-2, i);
        }

        return offset;
    }

    private static long Number(ReadOnlySpan<byte> text) => Utf8Parser.TryParse(text, out long number, out _) ? number : throw new InvalidDataException("no number in a reply");
}
