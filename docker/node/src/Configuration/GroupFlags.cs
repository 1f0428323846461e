using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace Elastickv.Node.Configuration;

/// <summary>Reads <c>--raftGroups</c>, <c>--raftGroupPeers</c> and <c>--shardRanges</c>.</summary>
internal static class GroupFlags
{
    private const string Peers = "raftGroupPeers";

    /// <summary>Parses the groups, sorted by id so the default is first. Empty without <c>--raftGroups</c>.</summary>
    /// <exception cref="RefusalException">The flags are malformed or contradict each other.</exception>
    public static ImmutableArray<GroupSpec> ReadGroups(GoFlags flags, string raftId)
    {
        var addresses = Entries(flags, "raftGroups", ',');
        var peers = Entries(flags, Peers, ';');
        Require(
            peers.Count == 0 || flags.String("raftBootstrapMembers").Length == 0,
            $"flags --raftBootstrapMembers and --{Peers} are mutually exclusive");
        Require(peers.Keys.All(addresses.ContainsKey), $"flag --{Peers} references unknown raft group");
        Require(peers.Count == 0 || peers.Count == addresses.Count, $"flag --{Peers} must include every raft group");
        Require(
            addresses.Count <= 1 || flags.String("raftJoinMembers").Length == 0,
            "flag --raftJoinMembers requires exactly one raft group");
        Require(
            addresses.Count <= 1 || flags.String("raftBootstrapMembers").Length == 0,
            "flag --raftBootstrapMembers requires exactly one raft group");

        ImmutableArray<GroupSpec> groups =
            [.. addresses.Select(group => new GroupSpec(group.Key, group.Value, Founders(group.Key, group.Value)))];
        Require(
            groups.All(group => Ids(group).SequenceEqual(Ids(groups[0]), StringComparer.Ordinal)),
            $"flag --{Peers} requires identical raft IDs across groups");
        return groups;

        ImmutableArray<GroupMember> Founders(ulong group, string address)
        {
            if (!peers.TryGetValue(group, out var list))
                return flags.Bool("raftBootstrap") ? [new GroupMember(raftId, address, false)] : [];
            ImmutableArray<GroupMember> members =
                [.. NodeOptionsReader.ReadPairs(Peers, list.Replace('@', '='))
                    .Select(peer => new GroupMember(peer.Key, peer.Value, false))];
            var local = members.FirstOrDefault(member => member.Id == raftId);
            Require(local is not null, $"flag --{Peers} group must include local --raftId");
            Require(local!.Address == address, $"flag --{Peers} local address must match local raft group address");
            return members;
        }
    }

    /// <summary>Parses <c>--shardRanges</c> in key order. Without it, the default group holds every key.</summary>
    /// <exception cref="RefusalException">An entry is malformed, or the ranges do not cover each key once.</exception>
    public static ImmutableArray<ShardRange> ReadRanges(GoFlags flags, IReadOnlyList<ulong> groups)
    {
        var entries = Split(flags.String("shardRanges"), ',')
            .Select(entry => entry.Split('=', 2) is [var keys, var id] && keys.Split(':', 2) is [var start, var end]
                ? (Start: start, End: end, Group: ParseId(id, "shardRanges", entry))
                : throw Malformed("shardRanges", entry))
            .OrderBy(range => range.Start, StringComparer.Ordinal)
            .ToList();
        if (entries.Count == 0)
            return [new ShardRange([], groups[0])];
        foreach (var range in entries)
            Require(groups.Contains(range.Group), $"shard range references unknown group {range.Group}");
        Require(
            entries.Select(range => range.Start).Append("")
                .SequenceEqual(entries.Select(range => range.End).Prepend(""), StringComparer.Ordinal),
            "flag --shardRanges must cover every key exactly once");
        return [.. entries.Select(range => new ShardRange(Encoding.UTF8.GetBytes(range.Start), range.Group))];
    }

    private static IEnumerable<string> Ids(GroupSpec group) =>
        group.Founders.Select(member => member.Id).Order(StringComparer.Ordinal);

    private static SortedDictionary<ulong, string> Entries(GoFlags flags, string flag, char separator)
    {
        var entries = new SortedDictionary<ulong, string>();
        foreach (var entry in Split(flags.String(flag), separator))
        {
            if (entry.Split('=', 2) is not [var id, { Length: > 0 } value] || !entries.TryAdd(ParseId(id, flag, entry), value))
                throw Malformed(flag, entry);
        }

        return entries;
    }

    /// <summary>
    /// Parses a positive group id. Upstream reserves group 0 for timestamps, which this node does not replicate.
    /// </summary>
    private static ulong ParseId(string text, string flag, string entry) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id) && id > 0
            ? id
            : throw Malformed(flag, entry);

    private static string[] Split(string text, char separator) =>
        text.Split(separator, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static RefusalException Malformed(string flag, string entry) => new($"\"{entry}\": invalid {flag} entry");

    private static void Require(bool condition, string refusal)
    {
        if (!condition)
            throw new RefusalException(refusal);
    }
}
