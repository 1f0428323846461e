using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.S3Model;

/// <summary>
/// A workload of generated S3 requests, checked against the model <c>s3</c> in groups of three objects with a common
/// prefix. Objects that clients share are never copied, because S3 does not promise atomic copies.
/// </summary>
internal sealed class S3ModelWorkload(WorkloadTools tools)
    : ServiceWorkload(Kind.Name, ServiceHistory.S3Model, new Generations(tools.Keys, tools.Random.Fork()))
{
    public static readonly WorkloadKind Kind = new(
        "s3-model",
        'j',
        "S3: generated writes, copies, deletions, range reads and listings, checked against a model.",
        tools => new S3ModelWorkload(tools))
    {
        Stores = CanaryType.Conditional,
        IsUsual = false,
        NeedsPlainKeys = true,
        Protocol = "s3",
    };

    private const int PrivateWrites = 3, MaxPadding = 40;

    /// <summary>The object names within a group. One is a prefix of another, to expose faulty prefix scans.</summary>
    private static readonly ImmutableArray<string> Names = ["a", "ab", "c"];

    private static readonly Request CreateBucket = new("CreateBucket", "{}");

    private readonly ChunkedObject _chunked = new(tools);

    public override ImmutableArray<Witness> Witnesses =>
    [
        OnSharedKeys("PutObject"),
        OnSharedKeys("DeleteObject"),
        OnSharedKeys("HeadObject"),
        Replied("GetObject", "Body", "no object was read") with { Applies = Generations.IsShared },
        Replied("ListObjectsV2", "Key", "no listing showed an object") with { Applies = Generations.IsShared },
        Witness.Optional("CopyObject"),
        Replied("GetObject", "Body", "no range across two chunks was read") with
        {
            Applies = invocation => invocation.Key == _chunked.Group,
            Generate = slot => _chunked.IsWritten ? _chunked.ReadAcross() : _chunked.TryWrite(slot),
        },
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateBucket");

    internal override CollisionTable Collisions => S3Collisions.Table;

    public override Invocation Next(OperationSlot slot) => tools.Random.Next(100) switch
    {
        < 10 when _chunked.TryWrite(slot) is { } write => write,
        < 3 when _chunked.IsWritten => _chunked.ReadAcross(),
        < 50 => Shared(FunctionName.Read, Groups.NextToRead(), Read),
        < 92 => Shared(ServiceHistory.Request, Groups.Next(), group => Write(slot, group, 0)),
        _ => Sequence(slot),
    };

    public override Invocation Probe(OperationSlot slot) =>
        Shared(ServiceHistory.Request, Groups.Next(), group => Put(slot, group, 0));

    public override void Invoked(Invocation invocation, OperationSlot slot)
    {
        base.Invoked(invocation, slot);
        _chunked.Invoked(invocation, slot);
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        base.Completed(invocation, completion);
        _chunked.Completed(invocation, completion);
    }

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken) =>
        (await Connect(node, PrepareLimit).AskAsync(CreateBucket, isRead: false, cancellationToken)).Error;

    /// <summary>
    /// Returns the probability of racing the operation. Conditional writes are favored, because either result of a race
    /// between unconditional writes is valid.
    /// </summary>
    internal override double RaceShare(Invocation invocation) =>
        base.RaceShare(invocation) > 0 && ServiceSteps.Parse(invocation.Value[0]).ParseJson().ContainsKey("IfNoneMatch")
            ? 1
            : base.RaceShare(invocation);

    public override Request? FindSetup(Request first) => CreateBucket;

    protected override IServiceApi Connect(INode node, TimeSpan limit) => new S3Api(node.S3, limit);

    protected override IEnumerable<Request> ReadAll(string group) =>
        group == _chunked.Group ? [_chunked.ReadWhole()] : Names.Select(name => On("GetObject", $"{group}/{name}"));

    private static Invocation Shared(string function, string group, Func<string, Request> draw) =>
        ServiceSteps.Invoke(function, group, draw(group));

    private static Request On(string operation, string key, string? option = null, string? value = null)
    {
        var body = new JsonObject { ["Key"] = key };
        if (option is not null)
            body[option] = value;
        return new Request(operation, body);
    }

    private string Key(string group) => $"{group}/{tools.Random.Pick(Names)}";

    private Request Read(string group) => tools.Random.Next(10) switch
    {
        < 3 => On("GetObject", Key(group)),
        < 6 => On("GetObject", Key(group), "Range", Range()),
        < 7 => On("HeadObject", Key(group)),
        _ => List(group),
    };

    /// <summary>Returns a random Range header, which may start or end past the end of the object.</summary>
    private string Range()
    {
        var (first, length) = (tools.Random.Next(MaxPadding * 2), 1 + tools.Random.Next(MaxPadding * 2));
        return tools.Random.Next(3) switch
        {
            0 => FormattableString.Invariant($"bytes={first}-"),
            1 => FormattableString.Invariant($"bytes=-{length}"),
            _ => FormattableString.Invariant($"bytes={first}-{first + length - 1}"),
        };
    }

    private Request List(string group)
    {
        var body = new JsonObject { ["Prefix"] = $"{group}/" };
        if (tools.Random.Next(3) == 0)
            body["StartAfter"] = Key(group);
        if (tools.Random.Next(3) == 0)
            body["MaxKeys"] = 1 + tools.Random.Next(2);
        return new Request("ListObjectsV2", body);
    }

    private Request Write(OperationSlot slot, string group, int number)
    {
        if (tools.Random.Next(4) == 0)
            return On("DeleteObject", Key(group));
        var put = Put(slot, group, number);
        return tools.Random.Next(4) == 0 ? put.With("IfNoneMatch", "*") : put;
    }

    private Request Put(OperationSlot slot, string group, int number)
    {
        var canary = tools.Value(slot, number);
        return On("PutObject", Key(group), "Body", canary).With("Size", canary.Length + tools.Random.Next(MaxPadding));
    }

    private Request CopyElsewhere(string group, string source)
    {
        var name = tools.Random.Pick(Names.RemoveAll(other => $"{group}/{other}" == source));
        return On("CopyObject", $"{group}/{name}", "CopySource", source);
    }

    /// <summary>
    /// Generates writes to objects that only this client uses, each followed by a read. The first CopyObject has an
    /// existing source, so that not all copies are rejected.
    /// </summary>
    private Invocation Sequence(OperationSlot slot)
    {
        var group = Groups.Private(slot);
        List<Request> writes = [Put(slot, group, 0)];
        var hasCopies = tools.Random.Next(4) > 0;
        if (hasCopies)
            writes.Add(CopyElsewhere(group, $"{writes[0].ParseJson()["Key"]}"));
        while (writes.Count <= PrivateWrites)
        {
            writes.Add(hasCopies && tools.Random.Next(3) == 0
                ? On("CopyObject", Key(group), "CopySource", Key(group))
                : Write(slot, group, writes.Count));
        }

        var steps = writes.SelectMany(write => new[] { write, On("GetObject", $"{write.ParseJson()["Key"]}") });
        var pages = List(group).With("MaxKeys", value: null).With(Paging.PageSize, 1);
        return ServiceSteps.Invoke(ServiceHistory.Sequence, group, [.. steps, Read(group), pages]);
    }

    private protected override bool IsLarge(Invocation invocation) => invocation.Key == _chunked.Group;
}
