using System.Runtime.InteropServices;
using System.Text;
using Elastickv.Node.Redis.Protocol;
using KeraLua;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>Runs one Lua script deterministically, so all replicas get the same result (spec §13.3).</summary>
internal sealed class Script : IDisposable
{
    private const int MostInstructions = 50_000_000;
    private const long MostBytes = 64 << 20;

    private readonly ScriptMemory _memory = new(MostBytes);
    private readonly LuaAlloc _allocate;
    private readonly LuaFunction _called;
    private readonly Func<Arguments, byte[]> _call;
    private readonly Lua _lua;

    /// <param name="call">Carries out a command and returns its reply in RESP2.</param>
    public Script(Func<Arguments, byte[]> call)
    {
        _call = call;
        _allocate = _memory.Allocate;
        _called = _ => OnRedisCall();
        _lua = new Lua(_allocate, 0);
        _lua.OpenLibs();
    }

    /// <summary>Runs a script and writes what it returns.</summary>
    /// <exception cref="ScriptException">The script failed to compile, raised an error or exceeded a limit.</exception>
    public void Run(ReadOnlySpan<byte> source, IReadOnlyList<byte[]> keys, IReadOnlyList<byte[]> arguments, RespWriter reply)
    {
        Load(Encoding.ASCII.GetBytes(ScriptPrelude.Source), "prelude");
        _lua.PushCFunction(_called);
        _lua.PushInteger(MostInstructions);
        Call(arguments: 2, results: 0);
        if (source.IndexOf("cjson"u8) >= 0)
        {
            Load(Encoding.ASCII.GetBytes(ScriptJson.Source), "cjson");
            Call(arguments: 0, results: 0);
        }

        SetGlobal("KEYS", keys);
        SetGlobal("ARGV", arguments);
        Load(ScriptSource.Adapt(source), "user_script");
        Call(arguments: 0, results: 1);
        ScriptValues.Write(_lua, reply);
    }

    public void Dispose()
    {
        // The library keeps a handle to itself in the state, and leaves it there.
        GCHandle.FromIntPtr(Marshal.ReadIntPtr(_lua.ExtraSpace)).Free();
        _lua.Dispose();
        GC.KeepAlive(_allocate);
        GC.KeepAlive(_called);
    }

    private void SetGlobal(string name, IReadOnlyList<byte[]> items)
    {
        _lua.CreateTable(items.Count, 0);
        for (int i = 0; i < items.Count; i++)
        {
            _lua.PushBuffer(items[i]);
            _lua.RawSetInteger(-2, i + 1);
        }

        _lua.SetGlobal(name);
    }

    private void Load(byte[] chunk, string name)
    {
        if (_lua.LoadBuffer(chunk, "@" + name, "t") != LuaStatus.OK)
            throw Error("ERR Error compiling script: ");
    }

    private void Call(int arguments, int results)
    {
        _memory.IsLimited = true;
        LuaStatus status = _lua.PCall(arguments, results, 0);
        _memory.IsLimited = false;
        if (status != LuaStatus.OK)
            throw Error("ERR Error running script: ");
    }

    /// <summary>
    /// Converts the Lua error on the stack to an exception, adding <c>prefix</c> unless it starts with an error code.
    /// </summary>
    private ScriptException Error(string prefix)
    {
        string message = Encoding.UTF8.GetString(_lua.ToBuffer(-1, callMetamethod: false) ?? []);
        string code = message.Split(' ')[0];
        return new ScriptException(code.Length > 0 && code.All(char.IsAsciiLetterUpper) ? message : prefix + message);
    }

    /// <summary>
    /// Implements <c>redis.call</c>, pushing a success flag and the reply. Never raises a Lua error, which would
    /// longjmp over managed frames.
    /// </summary>
    private int OnRedisCall()
    {
        _memory.IsLimited = false;
        ScriptValues.PushReply(_lua, ScriptValues.ReadWords(_lua) is { } words ? _call(words) : "-ERR Lua redis() command arguments must be strings or integers\r\n"u8.ToArray());
        _memory.IsLimited = true;
        return 2;
    }
}
