using Microsoft.AspNetCore.Http;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>Serves the web UI's embedded assets, including those shared with the HTML report.</summary>
internal static class PageAssets
{
    private static readonly string[] Folders = ["serve/", "page/"];

    public static IResult Find(string name)
    {
        var assembly = typeof(PageAssets).Assembly;
        var part = Folders.Select(folder => assembly.GetManifestResourceStream(folder + name)).FirstOrDefault(found => found is not null);
        return part is null ? Results.NotFound() : Results.Stream(part, Kind(name));
    }

    private static string Kind(string name) => Path.GetExtension(name) switch
    {
        ".css" => "text/css; charset=utf-8",
        ".js" => "text/javascript; charset=utf-8",
        ".svg" => "image/svg+xml",
        _ => "text/html; charset=utf-8",
    };
}
