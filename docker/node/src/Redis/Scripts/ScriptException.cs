namespace Elastickv.Node.Redis.Scripts;

/// <summary>A Lua script failed to compile or run.</summary>
/// <param name="message">The error reply, its code first.</param>
public sealed class ScriptException(string message) : Exception(message);
