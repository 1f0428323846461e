using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Benchmarks;

/// <summary>
/// Generates a deterministic list-append or rw-register history of a correct store, strictly serializable by default.
/// Each key is replaced by a fresh one after a fixed number of writes.
/// </summary>
internal sealed class SyntheticTransactions(int seed)
{
    private readonly Random _random = new(seed);
    private readonly List<ActiveKey> _keys = [];
    private int _nextKey;
    private int _nextProcess;
    private long _index;

    public required int Transactions { get; init; }

    public int ActiveKeys { get; init; } = 30;

    public int Clients { get; init; } = 20;

    public int MaxLength { get; init; } = 4;

    /// <summary>After how many writes a key is retired.</summary>
    public int MaxWritesPerKey { get; init; } = 128;

    /// <summary>The share of transactions that end without known outcome.</summary>
    public double IndeterminateShare { get; init; }

    /// <summary>Whether keys are registers that are overwritten, not lists that grow.</summary>
    public bool Registers { get; init; }

    /// <summary>
    /// Whether to simulate snapshot isolation, in which a transaction reads a snapshot and aborts on a write conflict.
    /// </summary>
    public bool Snapshots { get; init; }

    public IEnumerable<Operation> Make()
    {
        while (_keys.Count < ActiveKeys)
            _keys.Add(new ActiveKey(_nextKey++));
        var clients = new Client[Clients];
        for (var i = 0; i < Clients; i++)
            clients[i] = new Client { Process = _nextProcess++ };
        var (invoked, active) = (0, 0);
        while (invoked < Transactions || active > 0)
        {
            var client = clients[_random.Next(Clients)];
            switch (client.Stage)
            {
                case Stage.Idle when invoked < Transactions:
                    Invoke(client);
                    invoked++;
                    active++;
                    yield return Event(client, OperationType.Invoke, client.Request);
                    break;
                case Stage.Invoked when Snapshots:
                    client.Seen = [.. client.Keys.Select(key => key.Values.Count)];
                    client.Stage = Stage.Reading;
                    break;
                case Stage.Invoked or Stage.Reading:
                    TakeEffect(client);
                    break;
                case Stage.Done:
                    active--;
                    yield return Complete(client);
                    break;
            }
        }
    }

    private void Invoke(Client client)
    {
        client.Stage = Stage.Invoked;
        client.IsIndeterminate = _random.NextDouble() < IndeterminateShare;
        client.Keys = new ActiveKey[1 + _random.Next(MaxLength)];
        client.Writes = new long[client.Keys.Length];
        var steps = new OperationValue[client.Keys.Length];
        for (var i = 0; i < steps.Length; i++)
        {
            client.Keys[i] = PickKey(out client.Writes[i]);
            steps[i] = Step(client.Keys[i], client.Writes[i], OperationValue.Nil);
        }

        client.Request = OperationValue.OfItems(steps);
    }

    private ActiveKey PickKey(out long write)
    {
        var place = _random.Next(_keys.Count);
        var key = _keys[place];
        write = _random.Next(2) == 0 ? ++key.Writes : 0;
        if (key.Writes >= MaxWritesPerKey)
            _keys[place] = new ActiveKey(_nextKey++);
        return key;
    }

    private void TakeEffect(Client client)
    {
        client.Stage = Stage.Done;
        client.HasFailed = Snapshots && client.Keys.Where((key, i) => client.Writes[i] > 0 && key.Values.Count > client.Seen[i]).Any();
        if (client.HasFailed || (client.IsIndeterminate && _random.Next(2) == 0))
            return;
        var own = new HashSet<ActiveKey>();
        var steps = new OperationValue[client.Keys.Length];
        for (var i = 0; i < steps.Length; i++)
        {
            var (key, write) = (client.Keys[i], client.Writes[i]);
            if (write > 0)
            {
                key.Values.Add(write);
                own.Add(key);
            }

            steps[i] = Step(key, write, write > 0 ? OperationValue.Nil : Seen(key, Snapshots && !own.Contains(key) ? client.Seen[i] : key.Values.Count));
        }

        client.Result = OperationValue.OfItems(steps);
    }

    private Operation Complete(Client client)
    {
        client.Stage = Stage.Idle;
        if (!client.IsIndeterminate)
            return client.HasFailed ? Event(client, OperationType.Fail, client.Request) : Event(client, OperationType.Ok, client.Result);
        var info = Event(client, OperationType.Info, client.Request);
        client.Process = _nextProcess++;
        return info;
    }

    private OperationValue Seen(ActiveKey key, int count)
    {
        if (!Registers)
            return OperationValue.OfNumbers([.. key.Values[..count]]);
        return count == 0 ? OperationValue.Nil : OperationValue.Of(key.Values[count - 1]);
    }

    private OperationValue Step(ActiveKey key, long write, OperationValue seen) => write == 0
        ? OperationValue.Of(OperationValue.Of("r"), key.Number, seen)
        : OperationValue.Of(OperationValue.Of(Registers ? "w" : "append"), key.Number, write);

    private Operation Event(Client client, OperationType type, OperationValue value) => new()
    {
        Index = _index,
        Time = _index++ * 1000,
        Process = client.Process,
        Type = type,
        Function = FunctionName.Txn,
        Value = value,
    };

    private enum Stage
    {
        Idle,
        Invoked,
        Reading,
        Done,
    }

    private sealed class ActiveKey(int number)
    {
        public int Number => number;

        public long Writes { get; set; }

        public List<long> Values { get; } = [];
    }

    private sealed class Client
    {
        public int Process { get; set; }

        public Stage Stage { get; set; }

        public bool IsIndeterminate { get; set; }

        public ActiveKey[] Keys { get; set; } = [];

        /// <summary>What each step writes; 0 for a read.</summary>
        public long[] Writes { get; set; } = [];

        /// <summary>For each step, the number of writes to its key in the transaction's snapshot.</summary>
        public int[] Seen { get; set; } = [];

        public bool HasFailed { get; set; }

        public OperationValue Request { get; set; }

        public OperationValue Result { get; set; }
    }
}
