using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;
using Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;
using Elastickv.Jepsen.Checker.Consistency.Services.S3;
using Elastickv.Jepsen.Checker.Consistency.Services.Sqs;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// The built-in models that a history can be checked against. Adding a model takes only an entry here.
/// </summary>
public static class HistoryModelCatalogue
{
    private const string Linearizable = "linearizable";
    private const string Eventual = "eventual";
    private const string Unordered = "unordered";

    public static IReadOnlyList<IHistoryModel> All { get; } =
    [
        new LinearizableHistoryModel("register", "read, write v and cas [old new] of each key", request => LinearizableModel.Register(request.Initial)) { HasInitial = true },
        new LinearizableHistoryModel("cas-register", "the same as register", request => LinearizableModel.Register(request.Initial)) { HasInitial = true },
        new LinearizableHistoryModel(
            "multi-register", "txn [[r k v] [w k v]], or read and write of [[k v] …]", request => LinearizableModel.MultiRegister(request.Initial, request.NilIsUnknown)) { HasInitial = true },
        new LinearizableHistoryModel("kv",
            "get, put v and append v of each key; values are strings", _ => LinearizableModel.KeyValue()),
        new LinearizableHistoryModel("set", "add v, remove v and read of all elements", _ => LinearizableModel.Set())
        {
            Aliases = [(FunctionName.Broadcast, FunctionName.Add)],
        },
        new LinearizableHistoryModel("counter", "add n, incr and read", request => LinearizableModel.Counter(request.Initial.Integer ?? 0))
        {
            HasInitial = true,
            IsNumeric = true,
        },
        new LinearizableHistoryModel("queue", "enqueue v, dequeue and drain, first in first out", _ => LinearizableModel.Queue()),
        new LinearizableHistoryModel("unordered-queue",
            "the same as queue, but in any order", _ => LinearizableModel.UnorderedQueue()),
        new PlainHistoryModel(
            SortedSetCheck.ModelName,
            "add [m score], remove m, incr m or [m by], and read of [[m score] …], in full or by a score range "
                + "(\"5 9\")",
            request => new SortedSetCheck(request)),
        new PlainHistoryModel(
            MessageQueueCheck.ModelName,
            "send [group m], receive, delete m and drain; each m is unique in its queue, each group is in order",
            request => new MessageQueueCheck(request)),
        new PlainHistoryModel(
            RedisHistory.ModelName,
            "read, command, multi, script and sequence of [[word … reply] …]: linearizable, with the replies of Redis",
            request => new RedisCheck(request)),
        CreateServiceModel(ServiceHistory.DynamoModel, "DynamoDB", all => new DynamoSpecification(all)),
        CreateServiceModel(ServiceHistory.S3Model, "S3", _ => new S3Specification()),
        CreateServiceModel(ServiceHistory.SqsModel, "SQS", exchanges => new SqsSpecification(exchanges)),
        new LinearizableHistoryModel("mutex", "acquire and release of a lock", _ => LinearizableModel.Mutex()),
        new TransactionHistoryModel(TransactionModel.ListAppend,
            "txn [[append k v] [r k [v …]]]; each v is unique within its key"),
        new TransactionHistoryModel(TransactionModel.RwRegister,
            "txn [[w k v] [r k v]]; each v is unique within its key"),
        new TransactionHistoryModel(TransactionModel.RwRegister, "rw-register under prefix consistency: readers agree on which write came first") { Name = "long-fork", DefaultConsistency = "prefix" },
        new InvariantModel(
            "set-full",
            "add v (or broadcast v) and read: finds lost, stale and never-read elements",
            request => new SetFull(allowStale: request.Consistency is null ? null : request.Consistency is Eventual),
            Linearizable,
            Eventual),
        new InvariantModel(
            "counter-bounds",
            "add n, incr and read: each read lies between the acknowledged and the possible sum",
            request => new CounterInvariant(request.Initial.Integer ?? 0))
        {
            HasInitial = true,
        },
        new InvariantModel(
            "bank",
            "read of {account balance}: the total is constant and no balance is negative",
            _ => new PerKey(() => new Bank())) { Needs = HistoryNeeds.None },
        new InvariantModel(
            "bank-balances",
            "bank with transfer [from to amount]: the transfers must explain every balance",
            request => new PerKey(() => new BankBalances(request.Initial.Integer)))
        {
            HasInitial = true,
        },
        new InvariantModel("expiry",
            "write [v milliseconds] and read of each key, each v unique: a value lives as long as its TTL",
            request => new ExpiringValues(request.ClocksUntil)),
        new InvariantModel("visibility",
            "receive from queues: a received message stays hidden from other consumers for 2 s",
            request => new HeldMessages(request.ClocksUntil)),
        new InvariantModel("unique-ids", "generate: no value is returned twice", _ => new PerKey(() => new UniqueIds())) { Needs = HistoryNeeds.None },
        new InvariantModel("monotonic-reads", "read of numbers: no process sees a key's value decrease", _ => new MonotonicReads()) { Needs = HistoryNeeds.OnlyProcess },
        new InvariantModel("causal", "read, read-init and write v of each key, each v unique: causally consistent", _ => new CausalRegisters()) { Needs = HistoryNeeds.OnlyProcess },
        new InvariantModel("causal-reverse",
            "write v and read of all values: a read that sees a write sees all earlier "
                + "writes", _ => new InsertOrder()),
        new InvariantModel("comments", "the same as causal-reverse", _ => new InsertOrder()),
        new InvariantModel("adya-g2", "insert [k [a b]]: at most one insert of each key succeeds", _ => new SingleInsert()) { Needs = HistoryNeeds.None },
        new InvariantModel(
            "kafka",
            "txn, send, poll [[send k v] [poll]], assign, subscribe: logs with offsets",
            _ => new PerKey(() => new KafkaLogs()))
            { Needs = HistoryNeeds.All, MinimizableKinds = KafkaLogs.MinimizableKinds },
        new InvariantModel("stats",
            "any operations: counts outcomes; each function must succeed at least "
                + "once", _ => new OperationStatistics())
        {
            Needs = HistoryNeeds.None,
            NeedsValues = false,
        },
        new InvariantModel("total-queue", "enqueue v, dequeue, drain: lost, duplicated, out of order", request => new TotalQueue(inOrder: request.Consistency is not Unordered), "fifo", Unordered),
    ];

    public static IHistoryModel? Find(string name) => All.FirstOrDefault(model => string.Equals(model.Name, name, StringComparison.Ordinal));

    /// <param name="specify">Makes the specification for the requests of one group of keys.</param>
    private static PlainHistoryModel CreateServiceModel(
        string name, string service, Func<IReadOnlyList<ServiceExchange>, IServiceSpecification> specify) => new(
        name,
        $"read, request and sequence of [[operation request reply] …]: linearizable, with the replies of {service}",
        request => new ServiceCheck(name, service, specify, request));
}
