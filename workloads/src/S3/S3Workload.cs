using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.S3;

/// <summary>A workload that uses each object of an S3 bucket as a register.</summary>
/// <remarks>
/// A write puts one canary, or uploads several with one in each part. The canaries in the parts of <c>o8</c> name the
/// keys <c>o8</c>, <c>o9</c> and so on, which no other object uses. Small parts are used only if the server accepts
/// them. There are also two <see cref="LargeObject"/>s, one with a part of S3's minimum size of 5 MiB.
/// </remarks>
internal sealed class S3Workload(WorkloadTools tools) : SeparateWorkload
{
    public static readonly WorkloadKind Kind = new("s3", 'o', "S3: object writes (PutObject, multipart uploads), reads (GetObject) and listings.", tools => new S3Workload(tools))
    {
        Stores = CanaryType.ObjectPart,
        IsUsual = false,
        Protocol = "s3",
    };

    private const int MaxParts = 4;

    /// <summary>One in this many writes is a multipart upload.</summary>
    private const int WritesForOneUpload = 4;
    private const int ReadsForOneListing = 4;
    private const int MiB = 1 << 20;

    /// <summary>The key number of the first large object, above those of all ordinary objects.</summary>
    private const int FirstLargeKey = 1_000_000;
    private const int LargeTimeoutFactor = 8;

    private static readonly ImmutableArray<string> UploadCommands = ["CompleteMultipartUpload", "CreateMultipartUpload", "UploadPart"];

    private readonly ImmutableArray<LargeObject> _large =
    [
        new(tools, FirstLargeKey, 5 * MiB, isMultipart: true),
        new(tools, FirstLargeKey + MaxParts, MiB + 4096, isMultipart: false),
    ];

    private readonly HotKeys _objects = new(tools.Random.Fork());
    private readonly ConcurrentDictionary<string, string> _bodies = new(StringComparer.Ordinal);
    private bool _takesSmallParts = true;

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "register")];

    public override ImmutableArray<Witness> Witnesses =>
    [
        Witness.Succeeded("PutObject"),
        Witness.Succeeded("GetObject"),
        Witness.Optional("ListObjectsV2") with { Absence = "no bucket listing succeeded", IsAbsentFromEarlyRuns = true },
        Witness.Optional(UploadCommands) with
        {
            Absence = "no multipart upload completed",
            Generate = Uploaded.TryGenerate,
        },
        Witness.Optional(["GetObject", .. UploadCommands]) with
        {
            Absence = "no object with a 5 MiB part was read back",
            Applies = invocation => invocation.Key == Uploaded.Key,
            Holds = completion => !completion.Value.IsNil,
            Generate = Uploaded.TryGenerate,
            IsAbsentFromEarlyRuns = true,
        },
        Witness.Succeeded("PutObject") with
        {
            Absence = "no object of more than 1 MiB was put",
            Applies = invocation => invocation.Key == Put.Key,
            Generate = Put.TryGenerate,
            IsAbsentFromEarlyRuns = true,
        },
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateBucket");

    private LargeObject Uploaded => _large[0];

    private LargeObject Put => _large[1];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => invocation switch
    {
        { Function: FunctionName.Read } => [invocation.Value == ObjectClient.Listing ? "ListObjectsV2" : "GetObject"],
        { Value.Text: { } body } when body.Length > CanaryCodec.TextLength && invocation.Key != Put.Key => UploadCommands,
        _ => ["PutObject"],
    };

    private protected override bool IsLarge(Invocation invocation) => _large.Any(large => large.Key == invocation.Key);

    public override void Omit(string command)
    {
        if (UploadCommands.Contains(command))
            (_takesSmallParts, Uploaded.IsOmitted) = (false, true);
    }

    public override void Invoked(Invocation invocation, OperationSlot slot) => FindLarge(invocation)?.Invoked(invocation, slot);

    public override Invocation Next(OperationSlot slot)
    {
        // Offer it only half the time, so that a client that may not send it can get another operation.
        if (_large.Select(large => large.TryNext(slot)).FirstOrDefault(next => next is not null) is { } due && tools.Random.NextBoolean())
            return due;
        if (tools.Random.NextBoolean())
            return Read(_objects.Next()) with
            {
                Value = tools.Random.Next(ReadsForOneListing) == 0 ? ObjectClient.Listing : OperationValue.Nil
            };
        return Write(slot, _takesSmallParts && tools.Random.Next(WritesForOneUpload) == 0 ? 2 + tools.Random.Next(MaxParts - 1) : 1);
    }

    public override Invocation Probe(OperationSlot slot) => Write(slot, parts: 1);

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && !OnlyReads(invocation))
            _objects.AddUnknown(KeySpace.Number(invocation.Key!) / MaxParts);
        FindLarge(invocation)?.Completed(invocation, completion);
        _takesSmallParts &= !IsTooSmall(completion.Error);
    }

    public override ImmutableArray<Invocation> ReadEverything() =>
        [.. Enumerable.Range(0, _objects.Count).Select(Read), .. _large.Where(large => large.WasAttempted).Select(large => large.Read)];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) =>
        value.Text is { } body ? ObjectBody.Parts(body).Select(part => (key, OperationValue.Of(part))) : [];

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken)
    {
        await using var bucket = new ObjectBucket(node.S3, PrepareLimit);
        var error = (await bucket.CreateAsync(cancellationToken)).Error;
        if (error is null && _takesSmallParts)
            _takesSmallParts = !IsTooSmall((await bucket.UploadAsync("small-parts", ["a", "b"], cancellationToken)).Error);
        return error;
    }

    public override IClient Open(INode node, TimeSpan limit) => new ObjectClient(new ObjectBucket(node.S3, limit), _bodies)
    {
        LargeObjects = _large,
        LargeStore = new ObjectBucket(node.S3, limit * LargeTimeoutFactor),
    };

    /// <summary>Creates a client that takes ownership of <c>store</c>.</summary>
    public IClient Over(IObjectStore store) => new ObjectClient(store, _bodies) { LargeObjects = _large };

    private static bool IsTooSmall(string? error) => error?.StartsWith("EntityTooSmall", StringComparison.Ordinal) == true;

    private LargeObject? FindLarge(Invocation invocation) => _large.FirstOrDefault(large => large.Key == invocation.Key);

    private Invocation Read(int number) => new(FunctionName.Read, Name(number), OperationValue.Nil);

    private Invocation Write(OperationSlot slot, int parts)
    {
        var number = _objects.Next();
        return new(FunctionName.Write, Name(number), OperationValue.Of(string.Concat(Enumerable.Range(number * MaxParts, parts).Select(part => tools.Value(slot, part)))));
    }

    private string Name(int number) => tools.Keys.Name(number * MaxParts);
}
