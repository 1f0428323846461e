using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Tracks each fault's effect on each link, so that healing one fault leaves the others in force.</summary>
internal sealed class SharedLinks
{
    private readonly ConcurrentDictionary<(string From, string To), Link> _links = new();

    /// <summary>
    /// Returns a network view whose changes add to those of other faults, and which heals only its own.
    /// </summary>
    public INetwork ViewOf(Fault fault, INetwork network) => new View(_links, fault, network);

    private sealed class Link
    {
        public AsyncLock Lock { get; } = new();

        /// <summary>
        /// The condition that each active fault imposes. Keyed by reference, since two injections can be equal records.
        /// </summary>
        public Dictionary<Fault, LinkCondition> Conditions { get; } = new(ReferenceEqualityComparer.Instance);

        public LinkCondition Combined => Conditions.Values.Aggregate(LinkCondition.Clear, (all, one) => all.Combine(one));
    }

    private sealed class View(ConcurrentDictionary<(string From, string To), Link> links, Fault fault, INetwork network)
        : INetwork
    {
        public IReadOnlyList<LinkTraffic> Traffic => network.Traffic;

        public Task CutAsync(string from, string to, CancellationToken cancellationToken) =>
            ImposeAsync(from, to, new LinkCondition { IsCut = true }, cancellationToken);

        public Task SlowAsync(string from, string to, TimeSpan delay, long bytesPerSecond, CancellationToken cancellationToken) =>
            ImposeAsync(from, to, new LinkCondition { Delay = delay, BytesPerSecond = bytesPerSecond }, cancellationToken);

        public Task LoseAsync(string from, string to, double share, CancellationToken cancellationToken) =>
            ImposeAsync(from, to, new LinkCondition { Lost = share }, cancellationToken);

        public Task DuplicateAsync(string from, string to, double share, CancellationToken cancellationToken) =>
            ImposeAsync(from, to, new LinkCondition { Duplicated = share }, cancellationToken);

        public Task ResetAsync(string from, string to, CancellationToken cancellationToken) =>
            network.ResetAsync(from, to, cancellationToken);

        public async Task HealAsync(string from, string to, CancellationToken cancellationToken)
        {
            var link = links.GetOrAdd((from, to), _ => new Link());
            using var turn = await link.Lock.TakeAsync(cancellationToken);
            link.Conditions.Remove(fault);
            await (link.Conditions.Count == 0
                ? network.HealAsync(from, to, cancellationToken)
                : network.SetAsync(from, to, link.Combined, cancellationToken));
        }

        public Task HealAllAsync(CancellationToken cancellationToken) =>
            Task.WhenAll(links.Keys.Select(link => HealAsync(link.From, link.To, cancellationToken)));

        private async Task ImposeAsync(string from, string to, LinkCondition condition, CancellationToken cancellationToken)
        {
            var link = links.GetOrAdd((from, to), _ => new Link());
            using var turn = await link.Lock.TakeAsync(cancellationToken);
            link.Conditions[fault] = condition.Combine(link.Conditions.GetValueOrDefault(fault, LinkCondition.Clear));
            await link.Combined.ApplyAsync(network, from, to, cancellationToken);
        }
    }
}
