using System.Text;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>A client's key may be named like the rows that a node keeps for itself.</summary>
internal sealed class InternalNamesTests
{
    private const string Version = "\u00fe]6e\u0001\u00b6\u00ff\u00ff";
    private const string Writer = "!encryption|writers|\0\0\0\u0001|\u00d4\u00c0";

    [TestCase("_meta_applied_index", ExpectedResult = RowKind.Meta)]
    [TestCase("_meta_applied_index" + Version, ExpectedResult = RowKind.Version)]
    [TestCase(Writer, ExpectedResult = RowKind.Registry)]
    [TestCase(Writer + Version, ExpectedResult = RowKind.Version)]
    public RowKind Only_the_row_of_a_client_has_a_timestamp(string key) => Row(key).Kind;

    [TestCase("!s3|chunkblob|00", ExpectedResult = true)]
    [TestCase("!s3|chunkref|00", ExpectedResult = false)]
    public bool A_pushed_chunk_belongs_to_one_node(string key) => Row(key + Version).IsLocal;

    [TestCase("!txn|meta|")]
    [TestCase("!txn|lock|")]
    public void A_raw_write_to_a_reserved_transaction_key_yields_no_rows(string key)
    {
        byte[] entry =
            [0, 0x18, .. Enumerable.Repeat((byte)0x81, 7), 1, 0x22, 15, 0x12, 10, .. Bytes(key), 0x1a, 1, 83];

        Assert.That(EntryFormat.Unknown(entry), Is.Null);
        Assert.That(WriteRequest.Of(entry).Single().Rows, Is.Empty);
    }

    private static StoredRow Row(string key) => new(Bytes(key), new byte[16], 0);

    private static byte[] Bytes(string text) => Encoding.Latin1.GetBytes(text);
}
