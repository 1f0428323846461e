using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>Names Redis commands by their context and their key. Known issues depend on the spelling.</summary>
internal static class RedisStepNames
{
    public static string? TypeOf(RedisEntry? entry) => entry?.Type == RedisEntry.SortedSet ? "sorted set" : entry?.Type;

    public static string Join(string command, RedisCall call, string state) => call.Call.Function switch
    {
        RedisHistory.Multi => $"{command} in MULTI on {state}",
        RedisHistory.Script => $"{command} in a script on {state}",
        _ => $"{command} on {state}",
    };

    /// <summary>
    /// Lists the labels by which known issues can match a request's writes to a key. A label names a command,
    /// optionally an earlier command, and the key's state.
    /// </summary>
    public static IEnumerable<string> ListTriggers(RedisCall call, string owner, RedisEntry? stored)
    {
        var writes = call.Commands
            .Where(command => !command.IsReadOnly && RedisKeys.Of(command).Contains(owner, StringComparer.Ordinal))
            .Select(command => command.Name is "EXPIRE" or "PEXPIRE" && !command.Ttls.Any() ? "DEL" : command.Name)
            .ToList();
        string?[] states =
        [
            stored is null ? "an absent key" : $"a {TypeOf(stored)}",
            stored is { IsEmptied: true } ? $"an emptied {TypeOf(stored)}" : null,
            call.Time.Latest >= stored?.Expiry?.Earliest ? $"an expired {TypeOf(stored)}" : null,
        ];
        return writes.SelectMany((name, at) => writes[..at].Select(earlier => $"{name} after {earlier}").Prepend(name))
            .SelectMany(_ => states.OfType<string>(), (command, state) => Join(command, call, state));
    }
}
