using System.Data.Common;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>Reads nullable columns from a data reader.</summary>
internal static class RowReading
{
    public static string? OptionalText(this DbDataReader row, int column) => row.IsDBNull(column) ? null : row.GetString(column);

    public static double? OptionalNumber(this DbDataReader row, int column) => row.IsDBNull(column) ? null : row.GetDouble(column);
}
