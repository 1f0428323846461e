using System.Collections.Immutable;
using System.Net;

namespace Testcontainers.Elastickv;

/// <summary>A node's id and IP address, together with those of all members.</summary>
/// <param name="Id">Its <c>--raftId</c>.</param>
/// <param name="Members">Every node, this one included, by id.</param>
internal sealed record NodePlace(string Id, IPAddress Address, ImmutableArray<(string Id, IPAddress Address)> Members);
