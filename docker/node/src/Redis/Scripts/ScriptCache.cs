using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// Thread-safe local cache of EVAL scripts by SHA-1, so that EVALSHA can be replicated with the full script.
/// </summary>
public sealed class ScriptCache
{
    public const string Unknown = "NOSCRIPT No matching script. Please use EVAL.";

    private const int MostScripts = 1_000;

    private readonly ConcurrentDictionary<string, byte[]> _scripts = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Caches an EVAL's script, or rewrites an EVALSHA with a known hash to EVAL.</summary>
    public Arguments Resolve(Arguments command)
    {
        if (command.Count > 1 && System.Text.Ascii.EqualsIgnoreCase(command[0], "eval"u8))
            Remember(command[1]);
        if (command.Count < 2 || !System.Text.Ascii.EqualsIgnoreCase(command[0], "evalsha"u8) || !_scripts.TryGetValue(System.Text.Encoding.ASCII.GetString(command[1]), out byte[]? script))
            return command;
        var words = new ReadOnlyMemory<byte>[command.Count];
        for (int i = 0; i < words.Length; i++)
            words[i] = command.Memory(i);
        words[0] = "EVAL"u8.ToArray();
        words[1] = script;
        return new Arguments(words, words.Length);
    }

    [SuppressMessage("Security", "CA5350", Justification = "Redis names scripts by their SHA-1; nothing is protected by it.")]
    private void Remember(ReadOnlySpan<byte> script)
    {
        // Clients answer NOSCRIPT with an EVAL, so what is forgotten comes back.
        if (_scripts.Count >= MostScripts)
            _scripts.Clear();
        _scripts[Convert.ToHexString(SHA1.HashData(script))] = script.ToArray();
    }
}
