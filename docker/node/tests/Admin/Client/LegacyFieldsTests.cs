using Elastickv.Node.Admin.Client;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Admin.Client;

public sealed class LegacyFieldsTests
{
    /// <summary>Field 6 as the map {1: 7} and field 7 as one byte, as the first release sent them.</summary>
    private static readonly byte[] ReleasedCapability = [0x32, 4, 0x08, 1, 0x10, 7, 0x3a, 1, 0xab];

    /// <summary>Active storage key 1, field 8 as 40 and field 9 as the map {1: 1}.</summary>
    private static readonly byte[] ReleasedState = [0x10, 1, 0x40, 40, 0x4a, 4, 0x08, 1, 0x10, 1];

    [Test]
    public void Reports_of_an_older_node_are_understood()
    {
        var capability = LegacyFields.Upgrade(CapabilityReport.Parser.ParseFrom(ReleasedCapability));
        var state = LegacyFields.Upgrade(SidecarStateReport.Parser.ParseFrom(ReleasedState));

        Assert.That((capability.LocalEpochsById[1], capability.NextKekId[0]), Is.EqualTo((7U, (byte)0xab)));
        Assert.That((state.StorageEnvelopeCutoverIndex, state.PurposesById[1]), Is.EqualTo((40UL, 1U)));
    }

    [Test]
    public void An_older_client_finds_its_fields_beside_the_new_ones()
    {
        var capability = LegacyFields.Append(new CapabilityReport
        {
            StorageEnvelopeV2Capable = true,
            LocalEpochsById = { [1] = 7 },
            NextKekId = ByteString.CopyFrom(0xab),
        });
        var state = LegacyFields.Append(
            new SidecarStateReport { StorageEnvelopeCutoverIndex = 40, PurposesById = { [1] = 1 } });

        var oldCapability = LegacyCapabilityFields.Parser.ParseFrom(capability.ToByteString());
        var oldState = LegacySidecarStateFields.Parser.ParseFrom(state.ToByteString());
        Assert.That((oldCapability.LocalEpochsById[1], oldCapability.NextKekId[0]), Is.EqualTo((7U, (byte)0xab)));
        Assert.That((oldState.StorageEnvelopeCutoverIndex, oldState.PurposesById[1]), Is.EqualTo((40UL, 1U)));
        Assert.That(CapabilityReport.Parser.ParseFrom(capability.ToByteString()).StorageEnvelopeV2Capable, Is.True);
    }

    [Test]
    public void New_upstream_fields_are_not_read_as_legacy_fields()
    {
        var capability = LegacyFields.Upgrade(CapabilityReport.Parser.ParseFrom([0x30, 1, 0x3a, 1, 0xab]));
        var state = LegacyFields.Upgrade(SidecarStateReport.Parser.ParseFrom([0x10, 1, 0x40, 40]));

        Assert.That((capability.NextKekId.Length, state.StorageEnvelopeCutoverIndex), Is.EqualTo((0, 0UL)));
    }
}
