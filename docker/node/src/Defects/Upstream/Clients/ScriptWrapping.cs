using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>Changes what <c>redis.pcall</c> does in the scripts that use it.</summary>
/// <param name="before">Lua that defines <c>changed(name, key, ...)</c>, and may call the original <c>try</c>.</param>
/// <param name="after">Lua that runs when the script has returned.</param>
internal sealed class ScriptWrapping(ICommandExecutor executor, string before, string after = "") : ICommandExecutor
{
    public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
    {
        if (request.WordsOf("EVAL") is not [_, var script, ..] words || script.Span.IndexOf("redis.pcall"u8) < 0)
            return executor.Execute(request, transaction);
        string wrapped = $"""
            local try = redis.pcall
            local function isWrongType(reply)
              return type(reply) == 'table' and reply.err and string.sub(reply.err, 1, 9) == 'WRONGTYPE'
            end
            {before}
            redis.pcall = function(name, key, ...)
              if key == nil then return try(name) end
              return changed(string.upper(name), key, ...)
            end
            local result = (function() {script.ToStringUtf8()}
            end)()
            {after}
            return result
            """;
        return executor.Execute(
            request.With("EVAL", [ByteString.CopyFromUtf8(wrapped), .. words.Skip(2)]), transaction);
    }
}
