namespace Elastickv.Node.Points;

/// <summary>The embedded table of instrumentation points, present only in instrumented builds.</summary>
internal static class EmbeddedTable
{
    private const string Resource = "points.tsv";

    public static bool Exists => typeof(EmbeddedTable).Assembly.GetManifestResourceInfo(Resource) is not null;

    public static byte[] Read()
    {
        using var stream = typeof(EmbeddedTable).Assembly.GetManifestResourceStream(Resource)!;
        var table = new byte[stream.Length];
        stream.ReadExactly(table);
        return table;
    }
}
