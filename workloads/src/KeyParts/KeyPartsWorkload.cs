using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.KeyParts;

/// <summary>
/// Writes unique markers as key names, set members and other user data that nodes keep in row keys.
/// <see cref="ReadableKeysChecker"/> searches the disks for them.
/// </summary>
internal sealed class KeyPartsWorkload(WorkloadTools tools) : SeparateWorkload
{
    public static readonly WorkloadKind Kind = new(
        "key-parts",
        'n',
        "Markers as key names, set members, hash field names, DynamoDB keys, S3 object names and SQS ids, to see which a disk shows.",
        tools => new KeyPartsWorkload(tools))
    {
        IsUsual = false,
        NeedsPlainKeys = true,
    };

    /// <summary>The number of writes before moving to a new key, which keeps collections small.</summary>
    private const int WritesPerKey = 200;

    private int _writes;
    private string? _queueUrl;

    public override ImmutableArray<IChecker> Checkers { get; } = [new ReadableKeysChecker()];

    public override ImmutableArray<Witness> Witnesses { get; } =
        [.. KeyPart.All.Select(part => Witness.Succeeded(part.Command))];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        [KeyPart.Named(invocation.Value[0].Text).Command];

    public override Invocation Next(OperationSlot slot) => Write(slot, tools.Random.Pick(KeyPart.All));

    public override Invocation Probe(OperationSlot slot) => Write(slot, KeyPart.KeyName);

    public override void Invoked(Invocation invocation, OperationSlot slot) => _writes++;

    public override ImmutableArray<Invocation> ReadEverything() => [];

    /// <summary>Returns nothing, so that the cleartext scan does not report markers in keys as leaked values.</summary>
    public override IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) => [];

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken)
    {
        await using var client = new KeyPartClient(node, PrepareLimit, queueUrl: null);
        (_queueUrl, var error) = await client.CreateAsync(cancellationToken);
        return error;
    }

    public override IClient Open(INode node, TimeSpan limit) => new KeyPartClient(node, limit, _queueUrl);

    private Invocation Write(OperationSlot slot, KeyPart part) => new(
        FunctionName.Write,
        tools.Keys.Name(_writes / WritesPerKey),
        OperationValue.Of(OperationValue.Of(part.Name), OperationValue.Of(tools.Value(slot, _writes / WritesPerKey))));
}
