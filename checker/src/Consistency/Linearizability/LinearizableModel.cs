using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Queues;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Sets;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Texts;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>
/// A sequential model together with the procedures and the search that check linearizability against it.
/// </summary>
internal sealed class LinearizableModel
{
    private LinearizableModel(
        string name,
        Func<Call, bool> isReadOnly,
        Func<Call, bool> isObservation,
        IReadOnlyList<IProcedure> procedures,
        Func<Partition, SearchBudget, IPartitionSearch> beginSearch,
        Func<Partition, SearchBudget, PlacedOrder?> findOrder)
    {
        Name = name;
        IsReadOnly = isReadOnly;
        IsObservation = isObservation;
        Procedures = procedures;
        BeginSearch = beginSearch;
        FindOrder = findOrder;
    }

    public string Name { get; }

    /// <summary>Whether keys appear inside operation values, so that one call can access several.</summary>
    internal bool HasKeysInValues { get; private set; }

    /// <summary>The initial value, for the register model.</summary>
    internal OperationValue Initial { get; private set; }

    /// <summary>Tests whether the model supports a call.</summary>
    internal Func<Call, bool> Accepts { get; private init; } = _ => true;

    internal Func<Call, bool> IsReadOnly { get; }

    internal Func<Call, bool> IsObservation { get; }

    /// <summary>The polynomial-time decision procedures, fastest first. The search is the fallback.</summary>
    internal IReadOnlyList<IProcedure> Procedures { get; }

    /// <summary>Starts a search, which can decide any partition given enough time and memory.</summary>
    internal Func<Partition, SearchBudget, IPartitionSearch> BeginSearch { get; }

    /// <summary>Finds a linearization of a partition. Returns null if there is none or the budget runs out.</summary>
    internal Func<Partition, SearchBudget, PlacedOrder?> FindOrder { get; }

    /// <summary>Creates a model with one read/write/<c>cas</c> register per key.</summary>
    public static LinearizableModel Register(OperationValue initial = default)
    {
        var model = Of(new RegisterModel(initial), () => new RegisterOrigins(initial), [new ZoneProcedure(initial)], new StaleProcedure(initial));
        model.Initial = initial;
        return model;
    }

    public static LinearizableModel MultiRegister(OperationValue initial = default, bool nilIsUnknown = false)
    {
        var model = Of(new MultiRegisterModel(initial, nilIsUnknown), () => new MultiRegisterOrigins(initial, nilIsUnknown), []);
        model.HasKeysInValues = true;
        return model;
    }

    public static LinearizableModel KeyValue() => Of(new KeyValueModel(), () => new TextOrigins(), [new TextProcedure()]);

    public static LinearizableModel Set() => Of(new SetModel(), () => new ElementOrigins(), [new GrowingSetProcedure()]);

    public static LinearizableModel Counter() => Counter(0);

    internal static LinearizableModel Counter(long initial) =>
        Of(new CounterModel { Initial = initial }, () => new CounterBounds(initial), []);

    public static LinearizableModel Queue() => Of(new QueueModel(), () => new ElementOrigins(), [new QueueProcedure(), new DrainProcedure()]);

    public static LinearizableModel UnorderedQueue() => Of(new UnorderedQueueModel(), () => new ElementOrigins(), [new QueueProcedure(inOrder: false)]);

    /// <summary>Creates a model in which each key is one message group of a FIFO queue.</summary>
    public static LinearizableModel MessageGroup() => Of(new MessageGroupModel(), () => new ElementOrigins(), []);

    public static LinearizableModel Mutex() => Of(new MutexModel(), () => new NoOrigins(), []);

    /// <summary>Wraps a custom model, which is checked by search only.</summary>
    public static LinearizableModel Of<TState>(IModel<TState> model)
        where TState : notnull, IEquatable<TState> => Of(model, () => new NoOrigins(), []);

    /// <summary>Returns a copy without the fast procedures, for comparing them with the search.</summary>
    public LinearizableModel BySearch() =>
        new(Name, IsReadOnly, IsObservation, [], BeginSearch, FindOrder)
        { HasKeysInValues = HasKeysInValues, Initial = Initial, Accepts = Accepts };

    /// <summary>Returns the outcome of the first fast procedure that applies, or null.</summary>
    internal PartitionOutcome? DecideFast(Partition partition, SearchBudget budget)
    {
        foreach (var procedure in Procedures)
        {
            if (procedure.Decide(partition, budget) is { } outcome)
                return outcome;
        }

        return null;
    }

    /// <summary>Checks one partition with the fast procedures, falling back to the search.</summary>
    internal PartitionOutcome Decide(Partition partition, SearchBudget budget)
    {
        if (DecideFast(partition, budget) is { } outcome)
            return outcome;
        using var search = BeginSearch(partition, budget);
        return search.Continue(budget);
    }

    /// <param name="createOrigins">Creates the tracker that detects values that were never written.</param>
    /// <param name="fast">Procedures that run before the origin check.</param>
    private static LinearizableModel Of<TState>(IModel<TState> model, Func<IOrigins> createOrigins, IProcedure[] fast, params IProcedure[] afterOrigins)
        where TState : notnull, IEquatable<TState>
    {
        var origins = new OriginProcedure(createOrigins, call => model.Accepts(call));
        var search = new SearchProcedure<TState>(model);
        return new LinearizableModel(
            model.Name,
            call => model.IsReadOnly(call),
            call => model.IsObservation(call),
            [.. fast, origins, .. afterOrigins],
            search.Begin, search.FindOrder)
        {
            Accepts = call => model.Accepts(call),
        };
    }
}
