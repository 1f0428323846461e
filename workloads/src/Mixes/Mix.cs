using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Replies;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Runs one or more workloads together. They share the clients and request rate, but have separate keys and checkers.
/// </summary>
/// <remarks>
/// Each operation comes from <see cref="WitnessHunt"/> (required coverage), <c>Collider</c> (racing pairs) or
/// <see cref="OperationChooser"/> (weighted random choice). A key's first letter identifies its workload.
/// </remarks>
internal sealed class Mix : IWorkload
{
    /// <summary>
    /// The minimum client timeout. Timeouts are staggered, so that some client writes to a new leader before the old
    /// one notices that it was deposed.
    /// </summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TimeoutStep = TimeSpan.FromMilliseconds(90);
    private const int TimeoutSteps = 12;

    /// <summary>In a maximum-rate run, a client that may not write acts on only one turn in this many.</summary>
    private const int IdleTurns = 10;

    private readonly CanaryCodec _codec;
    private readonly SeededRandom _random;
    private readonly ImmutableArray<MixPart> _parts;
    private readonly MixPart _spare;
    private readonly Func<INode, IRedisClient> _connect;
    private readonly ValueForm? _form;
    private readonly PlanSettings? _settings;
    private readonly Collider? _collider;
    private ImmutableArray<MixPart> _ready;
    private OperationChooser _chooser;
    private WitnessHunt _hunt = new([]);
    private int _clients;

    /// <param name="kinds">The workloads, at least one.</param>
    /// <param name="connect">Makes the connection of one process; it connects when it is first used.</param>
    /// <param name="form">The value padding, or null for bare canaries.</param>
    public Mix(
        ImmutableArray<WorkloadKind> kinds, ulong seed, Func<INode, IRedisClient> connect, ValueForm? form = null,
        PlanSettings? settings = null, bool keepsKeys = false)
    {
        ArgumentOutOfRangeException.ThrowIfZero(kinds.Length);
        _codec = new CanaryCodec(seed);
        _random = new SeededRandom(seed);
        var endings = settings is null ? [] : EdgeCases.ListEndings(settings.Avoid.SelectMany(one => one.Names));
        _parts =
        [
            .. kinds.Select(kind => new MixPart(kind, kind.Create(new WorkloadTools(kind, _random.Fork(), _codec)
            {
                ShortLengths = form?.ShortLengths ?? [],
                KeepsKeys = keepsKeys,
                AvoidsRequestsAcrossGroups = settings?.AvoidsRequestsAcrossGroups == true,
                Keys = new KeySpace(kind.Letter) { Endings = kind.NeedsPlainKeys ? [] : endings },
            }))),
        ];
        _spare = new MixPart(
            SpareWorkload.Kind,
            SpareWorkload.Kind.Create(new WorkloadTools(SpareWorkload.Kind, new SeededRandom(seed), _codec)));
        _connect = connect;
        _form = form;
        _ready = _parts;
        _chooser = new OperationChooser(_parts, _random);
        _settings = settings;
        _collider = settings is null ? null : new Collider(settings, _codec, new SeededRandom(~seed));
    }

    /// <summary>Whether the workloads were asked for by name or by a scenario. An unsupported one then makes the run unknown.</summary>
    public bool IsRequested { get; init; } = true;

    public ImmutableArray<IChecker> Checkers =>
    [
        .. _parts.SelectMany(part => part.Workload.Checkers.Select(checker => new PartChecker(part, checker, IsRequested))),
        new ForeignReplyChecker(),
        new StatsChecker(),
        .. _settings is null
            ? []
            : (IChecker[])[new CollisionChecker(_parts, _settings.Avoid, _settings.Races, _settings.Dense)],
    ];

    public ImmutableArray<RequestKind> MissingWitnesses => _hunt.Missing;

    public async Task<ImmutableSortedDictionary<string, SetupResult>> SetUpAsync(SetupContext context, CancellationToken cancellationToken)
    {
        var setup = new WorkloadSetup(context, _connect);
        var results = _parts.Zip(await Task.WhenAll(_parts.Select(part => setup.SetUpAsync(part, cancellationToken)))).ToList();
        var byName = results.ToImmutableSortedDictionary(one => one.First.Kind.Name, one => one.Second, StringComparer.Ordinal);
        if (results.TrueForAll(one => one.Second.Status == SetupStatus.Unsupported))
            throw new PlanException(
                $"the nodes support none of the workloads: {string.Join("; ", ListSkipped(byName))}. Choose others with --workload.");
        var ready = results.FindAll(one => one.Second.Status == SetupStatus.Ready);
        _ready = ready.Count > 0 ? [.. ready.Select(one => one.First)] : [_spare];
        _chooser = new OperationChooser(_ready, _random);
        _hunt = new WitnessHunt(ready.SelectMany(one => one.First.Workload.Witnesses
            .Where(witness => !witness.Needs([.. one.Second.MissingCommands, .. one.Second.AvoidedCommands]))
            .Select(witness => (one.First.Workload, witness))));
        return byName;
    }

    public async Task<ImmutableArray<string>> PrepareAsync(INode node, CancellationToken cancellationToken) =>
        ListSkipped(await SetUpAsync(new SetupContext(node), cancellationToken));

    public Invocation Next(OperationSlot slot) => TryNext(slot, _ => true)!;

    public Invocation? TryNext(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        var mayHunt = slot.IsCoolDown || slot.Lane % OperationChooser.Lanes == 0;
        if ((mayHunt ? _hunt.TryNext(slot, admits) : null) is { } witness)
            return NotifyInvoked(witness, slot);
        if (_collider?.TryNext(_ready, slot, admits) is { } colliding)
            return colliding;
        if (_settings?.Dense != true)
            return NotifyInvoked(Draw(slot, admits), slot);

        // In a dense run, no client only reads. One that may not write would do so as fast as it can.
        return admits(OperationChooser.PlainWrite) || _random.Next(IdleTurns) == 0
            ? NotifyInvoked(Draw(slot with { Lane = 0 }, admits), slot)
            : null;
    }

    public Invocation Probe(OperationSlot slot) => TryProbe(slot, _ => true)!;

    public Invocation? TryProbe(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        var candidates = (slot.WantsFreshKey ? _ready.Prepend(_spare) : _ready.Append(_spare))
            .Select(part => part.Workload.Probe(slot))
            .Append(SpareWorkload.FirstRead);
        return NotifyInvoked(candidates.FirstOrDefault(invocation => admits(KindOf(invocation))), slot);
    }

    public RequestKind KindOf(Invocation invocation) => WorkloadOf(invocation).KindOf(invocation) with
    {
        Workload = PartOf(invocation.Key, invocation.Value)?.Kind.Name,
    };

    public void Completed(Invocation invocation, Completion completion)
    {
        var workload = WorkloadOf(invocation);
        if (_collider?.TryComplete(invocation, completion) != true)
            workload.Completed(invocation, completion);
        _hunt.Completed(workload, invocation, completion);
    }

    public ImmutableArray<Invocation> ReadEverything() =>
        [.. _ready.SelectMany(part => part.Workload.ReadEverything()), .. _collider?.FinalReads ?? []];

    public IClient Open(INode node) => Open(node, timeoutFactor: 1);

    public IClient Open(INode node, double timeoutFactor) =>
        CreateClient(_connect(node), (workload, limit) => workload.Open(node, limit), timeoutFactor);

    /// <summary>Creates a process's client on an existing Redis connection.</summary>
    /// <param name="connection">The connection, which the client then owns.</param>
    /// <param name="open">Makes its client for a workload that does not go over Redis.</param>
    public IClient Over(IRedisClient connection, Func<SeparateWorkload, TimeSpan, IClient> open) =>
        CreateClient(connection, open, timeoutFactor: 1);

    public ImmutableArray<Canary> Canaries(History history) => new CanaryList(_codec, operation => PartOf(operation.Key, operation.Value)).Of(history);

    public ImmutableArray<KeyValuePair<string, History>> Split(History history) =>
        _parts.Length == 1 && !history.Any(operation => operation.Key?.StartsWith(SpareWorkload.Kind.Letter) == true)
            ? []
            : [.. _parts.Select(part => KeyValuePair.Create(part.Kind.Name, OwnHistory.Of(history, part.Kind.Letter)))];

    public void Dispose()
    {
        foreach (var part in _parts.Select(part => part.Workload).OfType<IDisposable>())
            part.Dispose();
        _codec.Dispose();
    }

    private static ImmutableArray<string> ListSkipped(ImmutableSortedDictionary<string, SetupResult> results) =>
        [.. results.Where(one => one.Value.Status != SetupStatus.Ready).Select(one => $"{one.Key}: {one.Value.Reason}")];

    private MixClient CreateClient(IRedisClient connection, Func<SeparateWorkload, TimeSpan, IClient> open, double timeoutFactor)
    {
        var limit = (MinTimeout + (TimeoutStep * (Interlocked.Increment(ref _clients) % TimeoutSteps))) * timeoutFactor;
        return new MixClient(
            _form is null or { IsPlain: true } ? connection : new PaddingClient(connection, _form),
            limit,
            WorkloadOf,
            open);
    }

    /// <summary>
    /// Picks a random operation, sometimes with a concurrent copy that has its own values. Otherwise writes of a key
    /// would rarely overlap on a fast node.
    /// </summary>
    private Invocation? Draw(OperationSlot slot, Func<RequestKind, bool> admits)
    {
        if (_chooser.TryNext(slot, admits) is not { } drawn)
            return null;
        var share = WorkloadOf(drawn).RaceShare(drawn);
        return share > 0 && _random.NextDouble() < share ? drawn with { Rival = CreateRival } : drawn;

        Invocation CreateRival(OperationSlot other) =>
            NotifyInvoked(drawn with { Value = RivalValues.Replace(_codec, drawn.Value, slot.Index, other) }, other)!;
    }

    private Invocation? NotifyInvoked(Invocation? invocation, OperationSlot slot)
    {
        if (invocation is not null)
            WorkloadOf(invocation).Invoked(invocation, slot);
        return invocation;
    }

    private MixedWorkload WorkloadOf(Invocation invocation) =>
        PartOf(invocation.Key, invocation.Value)?.Workload ?? throw new ArgumentException($"no workload has the operation {invocation}", nameof(invocation));

    private MixPart? PartOf(string? key, OperationValue value)
    {
        var letter = OperationKey.Of(key, value)?[0];
        foreach (var part in _parts)
        {
            if (part.Kind.Letter == letter)
                return part;
        }

        return _spare.Kind.Letter == letter ? _spare : null;
    }
}
