using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Pauses the clients of selected nodes. Requests in flight still complete.</summary>
internal interface IClientGate
{
    /// <summary>
    /// Blocks new requests to the nodes. Calls nest, and each needs a matching <see cref="Release"/>.
    /// </summary>
    void Hold(ImmutableArray<string> nodes);

    void Release(ImmutableArray<string> nodes);

    /// <summary>How often a client of a node has had to wait so far.</summary>
    long TimesHeld(string node) => 0;

    /// <summary>How many clients of a node are waiting for a reply.</summary>
    int CountOpenRequests(string node) => 0;
}
