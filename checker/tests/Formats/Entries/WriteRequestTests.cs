using Elastickv.Jepsen.Checker.Formats.Entries;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Entries;

internal sealed class WriteRequestTests
{
    private const ulong First = 1UL << 40;
    private static readonly byte[] Put = [.. Field(3, First), .. Mutation(0, "k", Utf8("v"))];

    [Test]
    public void Mutations_use_the_start_timestamp_unless_a_commit_timestamp_is_given()
    {
        Assert.That(Told([0, .. Put, .. Mutation(1, "d", []), .. Field(5, "r"u8)]), Is.EqualTo("whole: 0-0 k=v d deleted reads r"));
        Assert.That(Told([0, .. Field(1, 1), .. Field(2, 0), .. Meta(First + 3), .. Put]), Is.EqualTo("whole: 0-3 k=v reads "));
        Assert.That(Told([0, .. Field(1, First), .. Field(4, Field(1, 3))]), Is.EqualTo("part: "));
    }

    [Test]
    public void Malformed_and_multi_phase_requests_yield_no_rows()
    {
        byte[][] payloads =
        [
            [], [0], [1], [2, .. Put], [0, .. Put, 0], [0, .. Put, .. Field(2, 1)], [0, .. Field(3, First - 1)], [0, .. Put, .. Mutation(2, "p", [])],
            [0, .. Put, .. Field(4, Hex("00"))], [0, .. Put, .. Meta(First - 1)],
            [0, .. Field(1, 1), .. Put, .. Mutation(0, "!txn|meta|", Filled(16))],
            [0, .. Field(1, First - 1), .. Command("SET k v")], [1, .. Field(1, Put), 0],
        ];
        Assert.That(payloads.Select(Told), Is.All.EqualTo("part: "));
    }

    [Test]
    public void A_request_of_the_reference_node_without_commands_is_understood_and_writes_nothing()
    {
        var request = WriteRequest.Of((byte[])[0, .. Field(1, First)], out var isWhole).Single();

        Assert.That((isWhole, request.Commit, request.Rows.Length), Is.EqualTo((true, First, 0)));
    }

    [Test]
    public void A_batch_is_whole_when_all_its_requests_are_understood()
    {
        Assert.That(Told([1, .. Field(1, Put), .. Field(1, Put)]), Is.EqualTo("whole: 0-0 k=v reads  0-0 k=v reads "));
        Assert.That(Told([1, .. Field(1, Put), .. Field(2, Put)]), Is.EqualTo("part: 0-0 k=v reads "));
    }

    [TestCase("SET k v", ExpectedResult = "!redis|str|k FF010076")]
    [TestCase("SET k v NX", ExpectedResult = "")]
    [TestCase("APPEND k v", ExpectedResult = "")]
    [TestCase("SET k v;SET l w", ExpectedResult = "")]
    public string Only_a_single_plain_SET_command_yields_a_row(string commands)
    {
        var request = WriteRequest.Of((byte[])[0, .. Field(1, First), .. commands.Split(';').SelectMany(Command)]).Single();

        Assert.That((request.Start, request.Commit, request.MayRise), Is.EqualTo((First, First, true)));
        return Listed(request.Rows.Select(row => $"{TextOf(row.UserKey.Span)} {Convert.ToHexString(row.Value!.Value.Span)}"));
    }

    [Test]
    public void A_payload_of_one_byte_more_than_its_opcode_is_malformed([Values("0000", "0100")] string payload)
    {
        Assert.That(Told(Hex(payload)), Is.EqualTo("part: "));
    }

    private static byte[] Command(string words) => Field(2, [.. words.Split(' ').SelectMany(word => Field(1, Utf8(word)))]);

    private static byte[] Mutation(ulong operation, string key, byte[] value) => Field(4, [.. Field(1, operation), .. Field(2, Utf8(key)), .. Field(3, value)]);

    private static byte[] Meta(ulong commit) => Mutation(0, "!txn|meta|", [1, .. new byte[8], .. Big(commit)]);

    private static string Told(byte[] payload)
    {
        var requests = WriteRequest.Of(payload, out var isWhole).Select(request =>
            $"{request.Start - First}-{request.Commit - First} {Listed(request.Rows.Select(Change))} reads {Listed(request.Reads.Select(key => TextOf(key.Span)))}");
        return (isWhole ? "whole: " : "part: ") + Listed(requests);
    }

    private static string Change(RequestedRow row) => TextOf(row.UserKey.Span) + (row.Value is { } value ? "=" + TextOf(value.Span) : " deleted");
}
