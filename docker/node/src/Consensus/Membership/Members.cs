using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Consensus.Membership;

/// <summary>
/// Thread-safe map from numeric node ids to names and addresses. Addresses from the command line normally override
/// those from the log or the leader.
/// </summary>
/// <param name="known">Members from the command line and peers file.</param>
/// <param name="index">The peers file's configuration index.</param>
/// <param name="given">Ids on the command line.</param>
internal sealed class Members(IEnumerable<GroupMember> known, ulong index = 0, IEnumerable<string>? given = null)
{
    private readonly ImmutableHashSet<string> _given = [.. given ?? []];
    private ImmutableDictionary<ulong, GroupMember> _byNumber = known.ToImmutableDictionary(member => NodeIdentity.Of(member.Id).FullId);

    /// <summary>All known nodes, including non-members.</summary>
    public IEnumerable<GroupMember> All => _byNumber.Values;

    /// <summary>The index of the last membership change.</summary>
    public ulong Index { get; private set; } = index;

    /// <summary>
    /// Whether the address in a membership entry replaces that of the command line, as upstream has it.
    /// </summary>
    public bool AdoptsAddresses { get; init; }

    public GroupMember? Find(ulong number) => _byNumber.GetValueOrDefault(number);

    /// <summary>Returns the numeric node id of a raftId, or null if unknown.</summary>
    public ulong? NumberOf(string id) => _byNumber.ContainsKey(NodeIdentity.Of(id).FullId) ? NodeIdentity.Of(id).FullId : null;

    public string? AddressOf(ulong number) => Find(number) is { Address: { Length: > 0 } address } ? address : null;

    public void Learn(GroupMember member)
    {
        if (!_given.Contains(member.Id))
            Set(member);
    }

    public void LearnFromEntry(GroupMember member)
    {
        if (AdoptsAddresses)
            Set(member);
        else
            Learn(member);
    }

    /// <summary>
    /// Forgets a removed member whose 16-bit id collides with another's, which would prevent this node from starting.
    /// </summary>
    public void ForgetIfColliding(ulong removed)
    {
        if (_byNumber.Keys.Any(other => other != removed && (ushort)other == (ushort)removed))
            ImmutableInterlocked.TryRemove(ref _byNumber, removed, out _);
    }

    /// <summary>Advances the index of the last membership change.</summary>
    public void ChangedAt(ulong index) => Index = Math.Max(Index, index);

    /// <summary>Resolves a configuration's ids to members. Unknown ones are named by their hexadecimal id.</summary>
    public ImmutableArray<GroupMember> Describe(ConfState membership) =>
        [.. membership.Voters.Select(n => Describe(n, isLearner: false)), .. membership.Learners.Select(n => Describe(n, isLearner: true))];

    private void Set(GroupMember member) =>
        ImmutableInterlocked.Update(ref _byNumber, all => all.SetItem(NodeIdentity.Of(member.Id).FullId, member));

    private GroupMember Describe(ulong number, bool isLearner) =>
        (Find(number) ?? new GroupMember($"{number:x16}", "", isLearner)) with { IsLearner = isLearner };
}
