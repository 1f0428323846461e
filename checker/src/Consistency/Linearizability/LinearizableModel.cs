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

/// <summary>A model with everything that deciding it takes.</summary>
public sealed class LinearizableModel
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

    /// <summary>Whether the keys stand in the values, where one call can name several.</summary>
    internal bool HasKeysInValues { get; private set; }

    /// <summary>What a register begins as.</summary>
    internal OperationValue Initial { get; private set; }

    /// <summary>Whether the model knows a call.</summary>
    internal Func<Call, bool> Accepts { get; private init; } = _ => true;

    internal Func<Call, bool> IsReadOnly { get; }

    internal Func<Call, bool> IsObservation { get; }

    /// <summary>The fast ways to decide it, the fastest first. Where none applies, a search is left.</summary>
    internal IReadOnlyList<IProcedure> Procedures { get; }

    /// <summary>Begins a search, which decides every partition if it may take what it needs.</summary>
    internal Func<Partition, SearchBudget, IPartitionSearch> BeginSearch { get; }

    /// <summary>Finds an order of a partition's calls, if there is one and the budget lasts.</summary>
    internal Func<Partition, SearchBudget, PlacedOrder?> FindOrder { get; }

    /// <summary>A register of each key; <c>cas</c> included.</summary>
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

    /// <summary>A message group of a FIFO queue, each under a key of its own.</summary>
    public static LinearizableModel MessageGroup() => Of(new MessageGroupModel(), () => new ElementOrigins(), []);

    public static LinearizableModel Mutex() => Of(new MutexModel(), () => new NoOrigins(), []);

    /// <summary>Any other model; there is no quick way to decide it, only the search.</summary>
    public static LinearizableModel Of<TState>(IModel<TState> model)
        where TState : notnull, IEquatable<TState> => Of(model, () => new NoOrigins(), []);

    /// <summary>The same model without its fast procedures, to compare them with the search.</summary>
    public LinearizableModel BySearch() =>
        new(Name, IsReadOnly, IsObservation, [], BeginSearch, FindOrder)
        { HasKeysInValues = HasKeysInValues, Initial = Initial, Accepts = Accepts };

    /// <summary>The answer of the first fast procedure that applies, or null.</summary>
    internal PartitionOutcome? DecideFast(Partition partition, SearchBudget budget)
    {
        foreach (var procedure in Procedures)
        {
            if (procedure.Decide(partition, budget) is { } outcome)
                return outcome;
        }

        return null;
    }

    /// <summary>Decides a partition by itself.</summary>
    internal PartitionOutcome Decide(Partition partition, SearchBudget budget)
    {
        if (DecideFast(partition, budget) is { } outcome)
            return outcome;
        using var search = BeginSearch(partition, budget);
        return search.Continue(budget);
    }

    /// <param name="model">The specification.</param>
    /// <param name="createOrigins">Where its values come from.</param>
    /// <param name="fast">What decides some partitions quickly.</param>
    /// <param name="afterOrigins">What is only worth trying where every value has an origin.</param>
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
