namespace Elastickv.Node.Points;

/// <summary>The table of points, which only a build with points has.</summary>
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
