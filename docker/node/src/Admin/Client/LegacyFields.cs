using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Admin.Client;

/// <summary>
/// Supports the original field numbers of this node's protobuf extensions. Data under those numbers travels as unknown
/// fields.
/// </summary>
internal static class LegacyFields
{
    /// <summary>Copies the extension fields to their legacy field numbers, for older clients.</summary>
    public static CapabilityReport Append(CapabilityReport report)
    {
        var legacy = new LegacyCapabilityFields { NextKekId = report.NextKekId };
        legacy.LocalEpochsById.Add(report.LocalEpochsById);
        report.MergeFrom(legacy.ToByteString());
        return report;
    }

    /// <summary>Copies the extension fields to their legacy field numbers, for older clients.</summary>
    public static SidecarStateReport Append(SidecarStateReport report)
    {
        var legacy = new LegacySidecarStateFields { StorageEnvelopeCutoverIndex = report.StorageEnvelopeCutoverIndex };
        legacy.PurposesById.Add(report.PurposesById);
        report.MergeFrom(legacy.ToByteString());
        return report;
    }

    /// <summary>
    /// Fills this node's protobuf extensions from their legacy field numbers. Skips reports from elastickv that use
    /// field 6 for <c>StorageEnvelopeV2Capable</c>.
    /// </summary>
    public static CapabilityReport Upgrade(CapabilityReport report)
    {
        if (report.StorageEnvelopeV2Capable)
            return report;
        var legacy = LegacyCapabilityFields.Parser.ParseFrom(report.ToByteString());
        report.LocalEpochsById.MergeFrom(legacy.LocalEpochsById);
        report.NextKekId = report.NextKekId.IsEmpty ? legacy.NextKekId : report.NextKekId;
        return report;
    }

    /// <summary>
    /// Copies the extension fields from their legacy protobuf field numbers, provided that the legacy data lists the
    /// active storage key.
    /// </summary>
    public static SidecarStateReport Upgrade(SidecarStateReport report)
    {
        if (report.PurposesById.Count > 0)
            return report;
        var legacy = LegacySidecarStateFields.Parser.ParseFrom(report.ToByteString());
        if (!legacy.PurposesById.ContainsKey(report.ActiveStorageId))
            return report;
        report.PurposesById.Add(legacy.PurposesById);
        report.StorageEnvelopeCutoverIndex = legacy.StorageEnvelopeCutoverIndex;
        return report;
    }
}
