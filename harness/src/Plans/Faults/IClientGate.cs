using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Keeps the clients of nodes from asking anything new. Each of them finishes what it is at.</summary>
public interface IClientGate
{
    /// <summary>Must be undone by <see cref="Release"/>; may be done several times over.</summary>
    void Hold(ImmutableArray<string> nodes);

    void Release(ImmutableArray<string> nodes);

    /// <summary>How often a client of a node has had to wait so far.</summary>
    long TimesHeld(string node) => 0;

    /// <summary>How many clients of a node are waiting for a reply.</summary>
    int CountOpenRequests(string node) => 0;
}
