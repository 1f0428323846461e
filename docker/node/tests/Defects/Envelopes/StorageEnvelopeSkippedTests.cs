using Elastickv.Node.Defects.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Tests.Storage.Mvcc;

namespace Elastickv.Node.Tests.Defects.Envelopes;

public sealed class StorageEnvelopeSkippedTests
{
    [TestCase(false)]
    [TestCase(true)]
    public void With_the_defect_values_are_stored_clear_although_the_envelope_is_active(bool isPlanted)
    {
        using var fixture = new MvccFixture();
        fixture.Activate();
        var store = new MvccStore(fixture.Rows, (isPlanted ? new StorageEnvelopeSkipped().Plant(NodeSeams.Correct) : NodeSeams.Correct).Values(fixture.Sealer));

        using (var batch = fixture.Rows.BeginBatch())
        {
            store.BeginTransaction(batch, 1).Put("k"u8, "canary"u8);
            batch.Commit();
        }

        Assert.That(fixture.Row("k", 1).AsSpan().IndexOf("canary"u8) >= 0, Is.EqualTo(isPlanted));
        Assert.That(fixture.Get("k"), Is.EqualTo("canary"));
    }
}
