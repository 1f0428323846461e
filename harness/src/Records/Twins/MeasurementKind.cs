namespace Elastickv.Jepsen.Harness.Records.Twins;

internal enum MeasurementKind
{
    /// <summary>The bytes of a row whose value repeats its secret, and of an equally long one that does not.</summary>
    RowSizes,

    /// <summary>The calls that a rotation makes to the key service, with few old keys and with many.</summary>
    RotationCalls,
}
